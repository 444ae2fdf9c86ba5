/** A printed test command begins with `npm test` only where that runs the kit. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {testCommandHere} from '../../../harness/system/npm-test';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {writeTestCommand} from '../../../harness/system/test-command';

const STEP = {words: ['election'], step: 2};
const SHORT = 'npm test election step 2';
const WHOLE = 'npx flotilla test election --step 2';
const KIT = fs.readFileSync(path.join(root, 'package.json'), 'utf8');

function withScript(test: unknown): string {
  return JSON.stringify({scripts: {test}});
}

/** Each case has a folder, its package.json, and the command for it. */
const PROJECTS: readonly (readonly [string, string, string])[] = [
  ['the kit or a copy', KIT, SHORT],
  ['a copy that was saved with a byte order mark', `\uFEFF${KIT}`, SHORT],
  ['a project whose script is the installed kit', withScript('flotilla test'), SHORT],
  ['a project with its own tests', withScript('mocha'), WHOLE],
  ['a project without scripts', '{}', WHOLE],
  ['a copy whose script names a lab', KIT.replace('.js test"', '.js test log"'), WHOLE],
  ['a copy whose script runs more', withScript('tsc && flotilla test'), WHOLE],
  ['a project whose script is no text', withScript(1), WHOLE],
  ['a project whose package.json is damaged', '{', WHOLE],
];

describe('a test command', () => {
  it('begins with npm test, and names its step in words', () => {
    expect(writeTestCommand({})).to.equal('npm test');
    expect(writeTestCommand({words: [3, '7a']})).to.equal('npm test 3 7a');
    expect(writeTestCommand(STEP)).to.equal(SHORT);
  });

  it('is written whole if an option follows', () => {
    expect(writeTestCommand({...STEP, options: ['--subject x']})).to.equal(`${WHOLE} --subject x`);
  });
});

describe('a test command for the current folder', () => {
  let project: string;
  let formerFolder: string;
  beforeEach(() => {
    formerFolder = process.cwd();
    project = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-command-'));
  });
  afterEach(() => {
    process.chdir(formerFolder);
    removeFolder(project);
  });

  function enterProject(packageText: string, subfolder = '.'): void {
    fs.writeFileSync(path.join(project, 'package.json'), packageText);
    fs.mkdirSync(path.join(project, subfolder), {recursive: true});
    process.chdir(path.join(project, subfolder));
  }

  for (const [name, packageText, command] of PROJECTS) {
    it(`is "${command}" in ${name}`, () => {
      enterProject(packageText);
      expect(testCommandHere(STEP)).to.equal(command);
    });
  }

  it('is the same in a subfolder', () => {
    enterProject(KIT, 'skeleton/tests');
    expect(testCommandHere(STEP)).to.equal(SHORT);
  });

  for (const name of ['package.json', 'node_modules']) {
    it(`is written whole in a subfolder with its own ${name}, where npm stops`, () => {
      enterProject(KIT, 'notes');
      if (name === 'package.json') fs.writeFileSync(name, '{}');
      else fs.mkdirSync(name);
      expect(testCommandHere(STEP)).to.equal(WHOLE);
    });
  }

  it('changes no text that is written for a students\' copy', () => {
    enterProject(withScript('mocha'));
    expect(writeTestCommand(STEP)).to.equal(SHORT);
  });
});
