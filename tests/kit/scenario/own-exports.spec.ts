/** A student's own exports can be imported in every form, wherever the kit replaces their file. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {BoxSpec} from '../../../harness/host/box';
import {faultOf} from '../../../harness/host/faults';
import {ModuleLoader} from '../../../harness/host/loading/module-loader';
import {compileAhead, root} from '../../../harness/host/register.js';
import {markCodes} from '../../../harness/gradebook/exams/marked-code';
import {placeName} from '../../../harness/grade/verdicts/names';
import {labFilesOf} from '../../../harness/grade/model/lab-files';
import {realEnvironment} from '../../../harness/extras/real-cluster/real-environment';
import {allLabs, findLab} from '../../../harness/scenario/labs';
import {modulesOnRaft} from '../../../harness/scenario/modules-on-raft';
import {findReference, importName, modulesOf} from '../../../harness/scenario/subject';
import type {Subject} from '../../../harness/scenario/subject';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../harness/system/write-files';

type Texts = Readonly<Record<string, string>>;

const EXPORTER = `
export function one() { return 1; }
export const TWO = 2;
export class Three { value = 3; }
export {four} from '#solution/further';
export default 5;
`;
const FURTHER = {'further.ts': 'export const four = 4;'};
const ALL_VALUES = '[it.one(), it.TWO, new it.Three().value, it.four]';

/** Each form exports `seen`. FILE is the exporter's name in an import. */
const FORMS: Readonly<Record<string, {readonly files: Texts; readonly seen: unknown}>> = {
  'names': {seen: [1, 2, 3, 4], files: {IMPORTER: `
    import {one, TWO as two, Three, four} from 'FILE';
    export const seen = [one(), two, new Three().value, four];`}},
  'a namespace': {seen: [1, 2, 3, 4], files: {IMPORTER: `import * as it from "FILE";
    export const seen = ${ALL_VALUES};`}},
  'a spread namespace': {seen: [1, 2, 3, 4], files: {IMPORTER: `import * as all from 'FILE';
    const it = {...all}; export const seen = ${ALL_VALUES};`}},
  'a default': {seen: [5, 2], files: {IMPORTER: `import five, {TWO} from 'FILE';
    export const seen = [five, TWO];`}},
  'require': {seen: [1, 2, 3, 4], files: {IMPORTER: `import it = require('FILE');
    export const seen = ${ALL_VALUES};`}},
  'a computed name': {seen: 2, files: {IMPORTER: `const name = 'x' + 'FILE'.replace('#', '');
    export const seen = require(name.replace('x', '#')).TWO;`}},
  'a re-export': {seen: 2, files: {IMPORTER: 'export {TWO as seen} from \'FILE\';'}},
  'a file that exports all of it': {seen: [1, 2, 3, 4], files: {
    'all.ts': 'export * from \'FILE\';',
    'IMPORTER': `import * as it from '#solution/all'; export const seen = ${ALL_VALUES};`,
  }},
};

interface Situation {
  readonly title: string;
  readonly lab: number;
  readonly importer: string;
  readonly exporter: string;
  readonly hasStandIn?: boolean;
}

const STAND_IN: Situation = {
  title: 'has a stand-in', lab: 5, importer: 'election.ts', exporter: 'commit.ts', hasStandIn: true,
};
const PLACEHOLDER: Situation =
  {title: 'has a placeholder', lab: 3, importer: 'replication.ts', exporter: 'commit.ts'};
const SITUATIONS: readonly Situation[] = [
  STAND_IN, PLACEHOLDER,
  {title: 'its lab does not load', lab: 1, importer: 'log.ts', exporter: 'kv-store.ts'},
  {title: 'an elective does not load', lab: 9, importer: 'paxos/paxos.ts', exporter: 'terms.ts'},
  {title: 'belongs to an elective', lab: 4, importer: 'commit.ts', exporter: 'shards/lock.ts'},
  {title: 'lab 12 does not load', lab: 12, importer: 'own-raft/raft.ts', exporter: 'log.ts'},
];

function textsFor({importer, exporter}: Situation, files: Texts, exported = EXPORTER): Texts {
  const named = Object.entries(files).map(([name, text]) =>
    [name.replace('IMPORTER', importer), text.replaceAll('FILE', importName(exporter))]);
  return {...FURTHER, [exporter]: exported, ...Object.fromEntries(named)} as Texts;
}

function asBuffers(texts: Texts): Map<string, Buffer> {
  return new Map(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)]));
}

describe('a student\'s own export', () => {
  let workFolder = '';
  before(() => { workFolder = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'own-'))); });
  after(() => removeFolder(workFolder));

  function writeAndCompile(texts: Texts): string {
    const folder = fs.mkdtempSync(path.join(workFolder, 'skeleton-'));
    writeFilesInto(folder, asBuffers(texts));
    compileAhead(Object.keys(texts).map(name => path.join(folder, name)));
    return folder;
  }

  // One start of the compiler serves all forms in all situations.
  before(() => {
    const texts = SITUATIONS.flatMap(situation =>
      Object.values(FORMS).flatMap(({files}) => Object.values(textsFor(situation, files))));
    writeAndCompile(Object.fromEntries([...new Set(texts)].map((text, n) => [`${n}.ts`, text])));
  });

  function subjectWith({exporter, hasStandIn}: Situation, texts: Texts): Subject {
    const folder = writeAndCompile(texts);
    const standIn = path.join(root, 'reference', exporter);
    return {name: 'skeleton', folder, standIns: hasStandIn === true ? {[exporter]: standIn} : {}};
  }

  /** Returns the importer's `seen`, or the fault that stopped it. */
  function load(modules: BoxSpec['modules'], importer: string): unknown {
    const program = modules[importName(importer)]!.file;
    const spec = {id: 'S1', program, modules, isRealTime: true};
    const {values, clock} = realEnvironment(() => undefined);
    try {
      return Reflect.get(new ModuleLoader().load(spec, {environment: values, clock}), 'seen');
    } catch (error) {
      const {text, file, line} = faultOf(error, spec, () => null);
      return `${file}:${line} ${text}`;
    }
  }

  function seenIn(situation: Situation, importerText: string, exported = EXPORTER): unknown {
    const subject = subjectWith(situation, textsFor(situation, {IMPORTER: importerText}, exported));
    return load(modulesOf(subject, situation.lab), situation.importer);
  }

  for (const situation of SITUATIONS) {
    it(`works in every form of import, from a file that ${situation.title}`, () => {
      for (const [form, {files, seen}] of Object.entries(FORMS)) {
        const subject = subjectWith(situation, textsFor(situation, files));
        const modules = modulesOf(subject, situation.lab);
        expect(load(modules, situation.importer), form).to.deep.equal(seen);
      }
    });

    it(`counts for the cache and for the hand-in time, in a file that ${situation.title}`, () => {
      for (const [form, {files}] of Object.entries(FORMS)) {
        const [first, second] = [EXPORTER, `${EXPORTER}// Edited.`].map(exported =>
          digestsOf(situation.lab, textsFor(situation, files, exported)));
        expect(second!.verdicts, form).not.to.equal(first!.verdicts);
        expect(second!.handIn, form).not.to.equal(first!.handIn);
      }
    });
  }

  for (const situation of [STAND_IN, PLACEHOLDER]) {
    describe(`in a file that ${situation.title}`, () => {
      const usesBoth = `import {advanceCommitIndex, one} from 'FILE';
        export const seen = [String(advanceCommitIndex).includes('mine'), one()];`;

      it('does not bring back the functions that the kit has replaced', () => {
        const exported = `${EXPORTER} export function advanceCommitIndex() { return 'mine'; }`;
        expect(seenIn(situation, usesBoth, exported)).to.deep.equal([false, 1]);
      });

      it('works in a cycle of imports, and is one value for all importers', () => {
        const exported = `import {base} from '${importName(situation.importer)}';
          export let count = 0; export function next() { return base() + ++count; }`;
        const importer = `import {count, next} from 'FILE'; export function base() { return 10; }
          export const seen = [next(), require('FILE').next(), count];`;
        expect(seenIn(situation, importer, exported)).to.deep.equal([11, 12, 2]);
      });

      it('runs the file for an import without names', () => {
        const importer = 'import \'FILE\'; export const seen = globalThis.mark;';
        expect(seenIn(situation, importer, 'globalThis.mark = 7; export {};')).to.equal(7);
      });

      it('survives a later error of that file, which only a lost export reports', () => {
        const exported = 'export function one() { return 1; }\nnull.x;\nexport const TWO = 2;';
        expect(seenIn(situation, usesBoth, exported)).to.deep.equal([false, 1]);
        expect(seenIn(situation, 'import {TWO} from \'FILE\'; export const seen = TWO;', exported))
          .to.match(/^skeleton\/commit.ts:2 threw TypeError/);
      });

      it('needs the file to compile only when it is used', () => {
        const unused = `import {takeCommitted, one} from 'FILE'; export const later = () => one();
          export const seen = typeof takeCommitted;`;
        expect(seenIn(situation, unused, 'export function one( {')).to.equal('function');
        expect(seenIn(situation, usesBoth, 'export function one( {'))
          .to.match(/^skeleton\/commit.ts:1 cannot load/);
      });

      it('keeps the hand-in time if only the skeleton\'s names or types are imported', () => {
        const importers = [
          'import {takeCommitted as take,\n  type Mine} from \'FILE\';',
          'import type {Mine} from \'FILE\';',
          'import * as commit from \'FILE\';\n// It may commit.\ncommit.takeCommitted();',
        ];
        for (const text of importers) {
          const [first, second] = [EXPORTER, ''].map(exported =>
            digestsOf(situation.lab, textsFor(situation, {IMPORTER: text}, exported)));
          expect(second!.handIn, text).to.equal(first!.handIn);
        }
      });
    });
  }

  it('works from kv-server.ts when an elective takes that file\'s place', () => {
    const situation = {title: '', lab: 11, importer: 'reads.ts', exporter: 'kv-server.ts'};
    const subject = subjectWith(situation, textsFor(situation, FORMS['names']!.files));
    const modules = modulesOnRaft(subject, {lab: 11, stateMachine: 'shards/shard-server'});
    expect(load(modules, situation.importer)).to.deep.equal([1, 2, 3, 4]);
  });

  it('is compiled for an exam, wherever its file lies', () => {
    for (const exporter of ['timing.ts', 'shards/lock.ts']) {
      const texts = textsFor({...PLACEHOLDER, exporter}, FORMS['names']!.files);
      const [marked] = markCodes([{texts: new Map(Object.entries(texts)), lab: 3, objects: []}]);
      expect([...marked!.files.keys()]).to.include(exporter.replace('.ts', '.js'));
    }
  });

  it('is refused at home if its folder is not handed in', () => {
    const situation = {...PLACEHOLDER, exporter: 'notes/tools.ts'};
    expect(seenIn(situation, FORMS['names']!.files['IMPORTER']!)).to.include('no such file');
  });

  it('adds nothing to the tables of a solution that has none', () => {
    const names = allLabs().flatMap(({number}) => Object.keys(modulesOf(findReference()!, number)));
    expect(names.filter(name => name.startsWith('#original/'))).to.deep.equal([]);
  });
});

function digestsOf(lab: number, files: Texts): Record<'verdicts' | 'handIn', string> {
  const texts = asBuffers(files);
  return {
    verdicts: placeName(findLab(String(lab)), 'own', {rooms: '', tier: 1, testsSeed: 1, texts}),
    handIn: labFilesOf({texts, writtenAt: new Map()})[lab]!.digest,
  };
}
