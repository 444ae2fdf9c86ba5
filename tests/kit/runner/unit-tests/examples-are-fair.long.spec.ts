/** The labs' examples of unit tests fail no solution that passes the labs' scenarios. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {compileAhead, root} from '../../../../harness/host/register.js';
import {coreLabs} from '../../../../harness/scenario/labs';
import type {Subject} from '../../../../harness/scenario/subject';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {alternativesOf} from '../../alternatives/all-alternatives';
import {RELEASES, unpacked} from '../../compatibility/fixtures';
import {allFreedoms, isFor, layOver} from '../../freedoms/lay-over';
import {writeShortWaySolution} from '../../feedback/progress/short-way-solution';
import type {ExamplesOutcome} from './examples-on-folders';
import {edit} from '../../cli/run-flotilla';

/** Lab 5 has two tests, and lab 7 has four parts. */
const EXAMPLE_COUNT = 11;
const ELECTION_TIMER =
  'this.electionTimer = setTimeout(() => this.onElectionTimeout(), timeoutMs);';

function runExamples(folders: readonly string[]): Record<string, ExamplesOutcome> {
  const script = path.join(__dirname, 'examples-on-folders.ts');
  const words = ['-r', path.join(root, 'harness/host/register.js'), script, ...folders];
  const printed = execFileSync(process.execPath, words, {encoding: 'utf8'});
  const outcomes = JSON.parse(printed.trimEnd().split('\n').at(-1)!) as ExamplesOutcome[];
  return Object.fromEntries(folders.map((folder, position) => [folder, outcomes[position]!]));
}

function expectAllToPass(folders: readonly string[]): void {
  const others = Object.entries(runExamples(folders))
    .filter(([, {passedCount}]) => passedCount !== EXAMPLE_COUNT)
    .map(([folder, {failures}]) => `${folder}: ${failures.join('; ')}`);
  expect(others, others.join('\n')).to.deep.equal([]);
}

describe('the labs\' examples', () => {
  const released = RELEASES.map(release => unpacked(release, 'solution'));
  let work: string;
  before(() => {
    work = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-examples-')));
  });
  after(() => removeFolder(work));

  function writeSubject(name: string, {folder, overlay = {}}: Subject): string {
    const target = path.join(work, name);
    copyFolder(folder, target);
    for (const [file, source] of Object.entries(overlay)) {
      fs.copyFileSync(source, path.join(target, file));
    }
    return target;
  }

  it('pass on every correct design', () => {
    const designs = coreLabs().flatMap(lab => alternativesOf(lab)
      .map(subject => ({name: `${lab.number}-${subject.name}`, subject})));
    const freedoms = allFreedoms()
      .filter(freedom => freedom.forbiddenBy === undefined)
      .filter(freedom => coreLabs().some(lab => isFor(lab, freedom)))
      .map(freedom => ({name: freedom.id, subject: layOver(freedom)}));
    const all = [...designs, ...freedoms];
    compileAhead(all.flatMap(({subject}) => Object.values(subject.overlay ?? {})));

    expectAllToPass(all.map(({name, subject}) => writeSubject(name, subject)));
  });

  it('pass on code that uses more than the reference does', () => {
    const folder = writeSubject('more', {name: 'more', folder: path.join(root, 'reference')});
    edit(folder, 'network.ts', '{from: packet.from, message', '{...packet, message');
    edit(folder, 'timing.ts', ELECTION_TIMER, `const {scheduler} = require('timers/promises');
      void scheduler.wait(timeoutMs).then(() => this.onElectionTimeout());`);

    expectAllToPass([folder]);
  });

  it('pass on the solution of every release', () => {
    expectAllToPass(released.map(({folder}) => fs.realpathSync(path.join(folder, 'reference'))));
  });

  it('pass up to lab 6 on the short way', () => {
    const folder = path.join(work, 'short-way');
    writeShortWaySolution(folder);

    expect(runExamples([folder])[folder]).to.deep.equal({passedCount: 6, failures: []});
  });
});
