/** Many submissions of real size are merged in memory for a few. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import type {LabFound, ScenarioFound} from '../../../../harness/grade/model/found';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {program} from '../../cli/run-flotilla';
import {foundLab, foundLine, foundScenario, madeRun} from './made-grades';
import {bySize} from '../../full-size';

/** How many scenarios each lab runs: what is kept of them is what a merge has to hold. */
const SCENARIOS = [81, 106, 106, 54, 106, 74, 335];
const STUDENTS = bySize({usual: 30, full: 400});
/** The program itself holds 21 MB, and a whole submission takes 0.6 MB. */
const HELD_MEGABYTES_MOST = 21 + 0.25 * STUDENTS;
/** A run takes some 350, of which 100 are room that Node.js keeps for new objects. */
const MEGABYTES_MOST = 450;

const NAMES = Array.from({length: STUDENTS}, (_, n) => `student-${String(n).padStart(4, '0')}`);
/** Prints the most memory that the program ever had, and the most it held while it wrote files. */
const TELL = `
  const fs = require('fs'), {writeFileSync} = fs, collect = gc;
  let [files, held] = [0, 0];
  fs.writeFileSync = (...values) => {
    if (files++ % ${Math.min(STUDENTS, 50)} === 0) {
      collect();
      held = Math.max(held, process.memoryUsage().heapUsed / 2 ** 20);
    }
    return writeFileSync(...values);
  };
  process.on('exit', () =>
    fs.writeSync(2, 'megabytes ' + process.resourceUsage().maxRSS / 1024 + ' held ' + held));`;
const PICTURE = `<svg>${'<path d="M0 0"/>'.repeat(800)}</svg>`;

/** One in seven fails, with a text; the first of a lab has a picture. */
function scenarioOf(student: string, lab: number, n: number): ScenarioFound {
  return foundScenario({
    name: `rule-of-lab-${lab}-${n}`, group: 'what the paper says of it', weight: 0.1,
    title: `a server keeps to rule ${n} of lab ${lab}, whatever the others say: in row ${n}`,
    ...n % 7 > 0 ? {} : {
      verdict: 'failed', cause: 'rule', seedsPassed: 1, seedFailed: 7,
      reason: `S1 of ${student} did not become leader of term ${n}, though a majority could vote.`,
      token: `${lab}-rule-of-lab-${lab}-${n}-s7-v0.1.0`, text: `${student} ${n}\n`.repeat(75),
      ...n > 0 ? {} : {picture: PICTURE},
    },
  });
}

function labsOf(student: string): readonly LabFound[] {
  return SCENARIOS.map((count, index) => foundLab(index + 1, 10, {
    scenarios: Array.from({length: count}, (_, n) => scenarioOf(student, index + 1, n)),
  }));
}

/** Writes a journal of these students into a new folder, and merges it. */
function mergeClass(folder: string, names: readonly string[]) {
  fs.mkdirSync(folder);
  const journal = fs.openSync(path.join(folder, 'journal.jsonl'), 'w');
  const write = (line: object): void => fs.writeFileSync(journal, `${JSON.stringify(line)}\n`);
  write(madeRun(names, {labs: SCENARIOS.map((_, index) => index + 1)}));
  for (const name of names) write(foundLine(name, labsOf(name)));
  fs.closeSync(journal);
  const tell = path.join(folder, 'tell.js');
  fs.writeFileSync(tell, TELL);
  return spawnSync(process.execPath, [
    '--expose-gc', '-r', tell, program,
    'grade', 'merge', path.join(folder, 'journal.jsonl'), '--out', path.join(folder, 'out'),
  ], {cwd: root, encoding: 'utf8'});
}

describe('a class with submissions of real size', () => {
  let folder = '';
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-real-size-'));
    // A first run also holds 7 MB of code for the kit's cache, whatever the size of the class.
    mergeClass(path.join(folder, 'first'), NAMES.slice(0, 1));
  });
  after(() => removeFolder(folder));

  it(`is merged in ${MEGABYTES_MOST} MB, with all its reports`, () => {
    const {status, stdout, stderr} = mergeClass(path.join(folder, 'whole'), NAMES);
    expect(status, stderr).to.equal(0);
    expect(stdout).to.include(`json (${STUDENTS} files)`);
    const [, megabytes, held] = /megabytes (\S+) held (\S+)/.exec(stderr) ?? [];
    expect(Number(megabytes), 'megabytes').to.be.within(1, MEGABYTES_MOST);
    expect(Number(held), 'megabytes held').to.be.within(1, HELD_MEGABYTES_MOST);
  });
});
