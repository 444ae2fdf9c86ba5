/** An edit outdates the steps that can run it, and no earlier ones. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {readKitFile} from '../../../../harness/parts/kit-files';
import type {Unit} from '../../../../harness/feedback/progress/units';
import {ProgressStore} from '../../../../harness/runner/progress-store';
import type {CodesByStep} from '../../../../harness/feedback/progress/step-code';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {casesToTest} from '../../full-size';
import {stagedSolution} from './staged-solution';

type Texts = Readonly<Record<string, string>>;

/** Each line is code of step 2, 3 or 4 of lab 3, and each row below edits one. */
const FILES: Texts = {
  'terms.ts': `import {newer} from '#solution/helpers';
    export function observeTerm(server: any, term: number) { return newer(term, 1); }
    export function becomeFollower() { return new Holder(); }
    class Holder { size = 1; calledByTheKit() { return 'kit'; } }`,
  'helpers.ts': `export const newer = (a: number, b: number) => a > b;
    export function batchSize() { return 10; }`,
  'replication.ts': `import * as helpers from '#solution/helpers';
    const LIMIT = 5;
    const seen = new Map<string, number>();
    function shared() { return 'both'; }
    function onlyLater() { return 'later'; }
    export function handleAppendEntries() { return [LIMIT, shared(), initializeLeader()]; }
    export function initializeLeader() { return 'leader'; }
    export function appendEntriesFor() { return [shared(), onlyLater(), helpers.batchSize()]; }
    export function receiveAppendEntriesResults() { return seen; }`,
};

const EDITS = [
  ['a step\'s own function', 'replication.ts', '[LIMIT, ', '[', 3],
  ['a constant', 'replication.ts', 'LIMIT = 5', 'LIMIT = 6', 3],
  ['a helper that two steps share', 'replication.ts', 'both', 'each', 3],
  ['a helper of a later step', 'replication.ts', '\'later\'', '1', 4],
  ['a later function that an earlier one calls', 'replication.ts', '\'leader\'', '1', 3],
  ['a later step\'s variable', 'replication.ts', 'new Map<string, number>', 'new Set', 5],
  ['a helper in an added file', 'helpers.ts', 'a > b', 'a >= b', 2],
  ['a later step\'s helper in that file', 'helpers.ts', '10', '20', 4],
  ['a method that no code names', 'terms.ts', '\'kit\'', '1', 2],
  ['a statement that runs on loading', 'replication.ts', 'const LIMIT', 'shared(); $&', 2],
  ['a comment', 'terms.ts', 'return newer', '/* Why. */\n$&', undefined],
  ['a type', 'terms.ts', 'term: number', 'term: any', undefined],
  ['a helper that is not used yet', 'terms.ts', 'class', 'function spare() {} $&', undefined],
] as const;

describe('the code of a step', () => {
  const {units} = new ProgressStore(findSubject('reference'));
  const findUnit = (id: string): Unit => units.find(unit => unit.id === id)!;
  let folder: string;
  let placesToRestore = ['.'];
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-step-code-'));
  });
  after(() => removeFolder(folder));

  function digestSteps(id: string, texts: Texts): CodesByStep {
    const own = path.join(folder, 'own');
    for (const place of placesToRestore) {
      const original = path.join(findSubject('reference').folder, place);
      if (fs.existsSync(original)) fs.cpSync(original, path.join(own, place), {recursive: true});
    }
    placesToRestore = Object.keys(texts);
    for (const [file, text] of Object.entries(texts)) fs.writeFileSync(path.join(own, file), text);
    const store = new ProgressStore(findSubject(own));
    const unit = store.units.find(other => other.id === id)!;
    return store.digestSteps(unit, store.digestFiles(unit));
  }

  function findFirstChange(id: string, before: Texts, after: Texts): number | undefined {
    const [then, now] = [digestSteps(id, before), digestSteps(id, after)];
    expect(now.size).to.be.above(0);
    const tested = findUnit(id).steps.filter(({greps}) => greps.length > 0);
    return tested.find(({number}) => !now.get(number)!.includes(then.get(number)![0]!))?.number;
  }

  function stage(unit: Unit, written: readonly string[]): Texts {
    const {overlay = {}} = stagedSolution(unit, written, folder);
    const entries = Object.entries(overlay);
    return Object.fromEntries(entries.map(([file, at]) => [file, fs.readFileSync(at, 'utf8')]));
  }

  for (const [what, file, find, replacement, firstStep] of EDITS) {
    it(`changes ${firstStep ? `from step ${firstStep} on` : 'in no step'} with ${what}`, () => {
      const edited = {...FILES, [file]: FILES[file]!.replace(find, replacement)};
      expect(edited).to.not.eql(FILES);
      expect(findFirstChange('3', FILES, edited)).to.equal(firstStep);
    });
  }

  it('is unknown while a file has a syntax error', () => {
    expect(digestSteps('3', {'terms.ts': 'await 1; let a; let a;'}).size).to.equal(0);
  });

  it('stays in lab 1 when lab 7b adds its methods to the log', () => {
    expect(findFirstChange('1', stage(findUnit('7b'), []), {})).to.equal(undefined);
  });

  it('changes in every part of lab 12 with the server, but not with its comments', () => {
    const file = 'own-raft/raft.ts';
    const server = readKitFile(`reference/${file}`);
    const edited = server.replace('servers.length / 2', 'servers.length / 3');
    for (const id of ['12a', '12e']) expect(findFirstChange(id, {}, {[file]: edited})).to.equal(1);
    expect(findFirstChange('12a', {}, {[file]: `${server}// Done.\n`})).to.equal(undefined);
  });

  it('keeps the student\'s own tests apart from the log', () => {
    const log = readKitFile('reference/log.ts').replace('lastIncludedTerm = 0', '$& + 1');
    expect(findFirstChange('1', {}, {'tests/log.test.ts': ''})).to.equal(6);
    expect(digestSteps('1', {'log.ts': log}).get(6)).to.eql(digestSteps('1', {}).get(6));
  });

  const listed = units.filter(({lab, part}) => (part ?? lab).functionsByStep).map(({id}) => id);
  for (const id of casesToTest({usual: ['2', '5'], full: listed})) {
    it(`changes in no earlier step of lab ${id} when a step's functions are written`, () => {
      const unit = findUnit(id);
      const written: string[] = [];
      for (const [step, names] of Object.entries((unit.part ?? unit.lab).functionsByStep!)) {
        if (names[0]!.endsWith('.ts')) continue;
        const before = stage(unit, written);
        written.push(...names);
        expect(findFirstChange(id, before, stage(unit, written))).to.equal(Number(step));
      }
    });
  }
});
