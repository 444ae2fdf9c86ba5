/** A class hands in lab 12 in four languages, and is graded in the best sandbox there is. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {gradeSubmission} from '../../../../harness/gradebook/grading/one-submission';
import {choose} from '../../../../harness/handout/choice';
import {copiedCode} from '../../../../harness/handout/copied-code';
import {root} from '../../../../harness/host/register.js';
import {takeInto} from '../../../../harness/grade/intake/submission';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {listLanguages} from '../../../../harness/scenario/programs/languages';
import {findLab} from '../../../../harness/scenario/labs';
import {packHandIn} from '../../../../harness/runner/submission/hand-in-zip';
import {computedOnce} from '../../../../harness/system/computed-once';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {bySize} from '../../full-size';
import {expectNoneToMatch} from '../../kit-paths';
import {installedLanguage} from './installed-languages';
import {SOLUTIONS, WARNING_JVM, needJdk} from './programs';

const ONLY = bySize({
  usual: ['basic-agree', 'snapshot-init'],
  full: ['calm', 'basic-agree', 'forgotten-vote', 'snapshot-init', 'figure-8-long'],
});
const PYTHON = ['raft.py', 'flotilla.py'];
const GO = ['raft.go', 'flotilla.go', 'go.mod'];
const JAVA = ['Raft.java', 'Flotilla.java'];

type Edit = (text: string) => string;

describe('lab 12 in a course', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-programs-'));
  after(() => removeFolder(folder));

  /** A zip of `hand-in`. The edit changes the first file. */
  function handIn(files: readonly string[], edit: Edit = text => text): string {
    const skeleton = fs.mkdtempSync(path.join(folder, 'skeleton-'));
    fs.mkdirSync(path.join(skeleton, 'own-raft'));
    for (const file of files) {
      const text = fs.readFileSync(path.join(SOLUTIONS, file), 'utf8');
      const edited = file === files[0] ? edit(text) : text;
      fs.writeFileSync(path.join(skeleton, 'own-raft', file), edited);
    }
    fs.writeFileSync(`${skeleton}.zip`, packHandIn({name: 'skeleton', folder: skeleton}).zip);
    return `${skeleton}.zip`;
  }

  function graded(zip: string, more: Partial<Policy> = {}): Promise<Grade> {
    return gradeSubmission({name: 'someone', path: zip}, {
      labs: [findLab('own-raft')], workFolder: folder, slot: 3, sandbox: {require: false},
      policy: {...DEFAULT_POLICY, labs: {12: {points: 40}}, ...more}, only: ONLY,
    });
  }

  const typeScriptGrade = computedOnce(() => graded(handIn(['raft.ts'])));

  /** The reasons of all tests that did not pass. */
  function reasonsOf({labs}: Grade): readonly (string | undefined)[] {
    expect(labs[0]?.scenarios).to.have.length(ONLY.length);
    return labs[0]!.scenarios.filter(({verdict}) => verdict !== 'passed').map(one => one.reason);
  }

  it('grades TypeScript, and refuses it an import of #raft', async () => {
    expect(reasonsOf(await typeScriptGrade())).to.deep.equal([]);
    const importing = handIn(['raft.ts'], text => `import '#raft';\n${text}`);
    expect(reasonsOf(await graded(importing))[0])
      .to.match(/imports '#raft'.* may import #own-raft/);
  });

  it('grades Python, which sees nothing of the kit in a secure sandbox', async function () {
    const languages = {python: installedLanguage(this, 'python3')};
    const looking = `import os; assert not os.path.exists(${JSON.stringify(root)})\n`;
    const {sandbox} = await typeScriptGrade();
    const zip = handIn(PYTHON, text => (sandbox.tier <= 2 ? looking : '') + text);
    expect(reasonsOf(await graded(zip, {languages}))).to.deep.equal([]);
  });

  it('confirms no pass of a program that reads a real clock', async function () {
    const languages = {python: installedLanguage(this, 'python3')};
    const zip = handIn(PYTHON, text => text.replace(
      '.send(to, message)', '.send(to, {"at": __import__("time").time(), **message})'));
    const reasons = reasonsOf(await graded(zip, {languages}));
    expect(reasons).to.have.length(ONLY.length);
    expect(reasons[0]).to.match(/differently .* First: .*"at".* Then: /);
  });

  it('builds and grades Go, and tells a build that fails', async function () {
    const languages = {go: installedLanguage(this, 'go')};
    expect(reasonsOf(await graded(handIn(GO), {languages}))).to.deep.equal([]);
    const grade = await graded(handIn(GO, text => `${text}\nfunc broken() {`), {languages});
    expect(reasonsOf(grade)[0]).to.match(/^The program cannot run: "go build .*" ended with/);
    expect(grade.labs[0]!.scenarios[0]!.text).to.include('syntax error');
  });

  for (const [whose, commands] of [
    ['the kit\'s', {}],
    ['a course\'s own', {file: 'Raft.java', build: 'javac Raft.java', run: 'java -Xmx256m Raft'}],
  ] as const) {
    it(`builds and grades Java with ${whose} commands, on a JVM that warns`, async function () {
      needJdk(this);
      const installed = installedLanguage(this, 'java');
      const variables = {...installed.variables, ...WARNING_JVM};
      const languages = {java: {...installed, ...commands, variables}};
      // Editors on Windows may begin a file with a byte order mark, which javac refuses.
      const zip = handIn(JAVA, text => `\uFEFF// Grüße (§5.2)\n${text}`);
      expect(reasonsOf(await graded(zip, {languages}))).to.deep.equal([]);
    });
  }

  it('takes Python and Go if the policy names no language', () => {
    expect(listLanguages(DEFAULT_POLICY.languages)).to.eql(listLanguages({python: {}, go: {}}));
  });

  it('takes only the languages that the policy names', async () => {
    const zip = handIn([...PYTHON, 'raft.ts'], () => 'raise SystemExit(1)');
    expect(reasonsOf(await graded(zip, {languages: {}}))).to.deep.equal([]);
  });

  it('takes the files of a program that have lost their folder', async () => {
    const flat = fs.mkdtempSync(path.join(folder, 'flat-'));
    for (const file of PYTHON) fs.copyFileSync(path.join(SOLUTIONS, file), path.join(flat, file));
    const {texts} =
      await takeInto({name: 'someone', path: flat}, fs.mkdtempSync(path.join(folder, 'taken-')));
    expect([...texts.keys()]).to.deep.equal(['own-raft/flotilla.py', 'own-raft/raft.py']);
  });

  it('is handed out alone without the given half of a server', () => {
    const givenHalf = /^harness\/(guests\/server|raft\/given\/(server|dispatch|placeholders))/;
    const givenIn = (labs: string): readonly string[] =>
      copiedCode(choose(labs).labs).files.filter(file => givenHalf.test(file));
    expectNoneToMatch(givenIn('12'), givenHalf);
    expect(givenIn('3,12')).to.include('harness/raft/given/dispatch.ts');
  });
});
