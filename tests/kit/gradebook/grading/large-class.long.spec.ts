/** A large class, graded three times: read, compacted and reported in little memory. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import type {JournalLine} from '../../../../harness/gradebook/journal/journal';
import {lineAt, readLines} from '../../../../harness/gradebook/journal/journal-lines';
import type {Place} from '../../../../harness/gradebook/journal/journal-lines';
import {REPORT_MAKERS, writeReports} from '../../../../harness/gradebook/reports/reports';
import {root} from '../../../../harness/host/register.js';
import type {LabFound} from '../../../../harness/grade/model/found';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {program} from '../../cli/run-flotilla';
import {foundLab, foundLine, foundScenario, madeRun} from './made-grades';
import {bySize} from '../../full-size';

const STUDENTS = bySize({usual: 100, full: 500});
const LABS = [1, 3, 5];
const SCENARIOS = 60;
/** MB for objects. A program that keeps all that it has read runs out of them. */
const HEAP_MB = bySize({usual: 48, full: 96});

const NAMES = Array.from({length: STUDENTS}, (_, n) => `student-${String(n).padStart(4, '0')}`);
/** One in ten scenarios fails, with a failure as long as real ones. */
function labOf(name: string, lab: number): LabFound {
  const scenarios = Array.from({length: SCENARIOS}, (_, n) => foundScenario({
    name: `scenario-${n}`, title: `claim number ${n}`, weight: 10 / SCENARIOS,
    ...n % 10 > 0 ? {} : {
      verdict: 'failed', cause: 'rule', reason: `S1 of ${name} did not become leader`,
      text: `${name} ${n}\n`.repeat(150), picture: `<svg>${'<path d="M0 0"/>'.repeat(250)}</svg>`,
    },
  }));
  return foundLab(lab, 10, {scenarios});
}

describe('a large class', () => {
  let folder = '';
  let merged = '';
  const at = (name: string): string => path.join(folder, name);

  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-large-'));
    const journal = fs.openSync(at('journal.jsonl'), 'w');
    const write = (line: object): void => fs.writeFileSync(journal, `${JSON.stringify(line)}\n`);
    for (const files of ['first', 'second', 'third']) {
      write(madeRun(NAMES, {labs: LABS}));
      for (const name of NAMES) {
        const labs = LABS.map(lab => labOf(name, lab));
        write(foundLine(name, labs, {files: files === 'third' ? {} : {1: files}}));
      }
    }
    fs.closeSync(journal);
    merged = flotilla('merge', at('journal.jsonl'), '--out', at('out'), '--format', 'junit');
  });
  after(() => removeFolder(folder));

  function flotilla(...words: readonly string[]): string {
    const {status, stdout, stderr} = spawnSync(process.execPath,
      [`--max-old-space-size=${HEAP_MB}`, program, 'grade', ...words],
      {cwd: root, encoding: 'utf8'});
    expect(status, stderr).to.equal(0);
    return stdout;
  }

  it('is merged, with all its reports', () => {
    expect(merged).to.include(`Merged: ${STUDENTS} submissions of ${STUDENTS}\n`)
      .and.include(`json (${STUDENTS} files)`);
  });

  it('has a journal that can be made smaller, and comes to the same', () => {
    const csv = fs.readFileSync(at('out/grades.csv'), 'utf8');
    const bytes = fs.statSync(at('journal.jsonl')).size;
    flotilla('compact', at('journal.jsonl'));
    expect(fs.statSync(at('journal.jsonl')).size).to.be.lessThan(bytes * 0.7);
    writeReports(classGradesIn(at('journal.jsonl')), {
      outFolder: at('again'), context: {tell: () => undefined},
      makers: REPORT_MAKERS.filter(({name}) => name === 'csv'),
    });
    expect(fs.readFileSync(at('again/grades.csv'), 'utf8')).to.equal(csv);
  });

  describe('with a journal beyond 2 GiB', () => {
    const [step, count] = [4 * 1024 * 1024, 520];
    const lines = [madeRun(['kim']), foundLine('kim', [foundLab(1)])];
    // The run has no version of the rules, and the reader notes that.
    const linesAsRead = [{...lines[0], formerRules: 1}, lines[1]];
    const [first = '', last = ''] = lines.map(line => `${JSON.stringify(line)}\n`);

    before(() => {
      const file = fs.openSync(at('beyond.jsonl'), 'w');
      fs.writeSync(file, first);
      // Nothing but ends of lines, far apart: file systems keep no room for what is between them.
      for (let n = 1; n <= count; n++) fs.writeSync(file, '\n', n * step - 1);
      fs.writeSync(file, last, count * step);
      fs.closeSync(file);
    });

    it('is read a piece at a time, and has a line at its end', () => {
      const seen: JournalLine[] = [];
      expect(() => readLines(at('beyond.jsonl'), line => {
        seen.push(line);
        throw new Error('enough');
      })).to.throw('enough');
      const bytes = Buffer.byteLength(last) - 1;
      seen.push(lineAt({file: at('beyond.jsonl'), start: count * step, bytes}));
      expect(seen).to.deep.equal(linesAsRead);
    });

    it('is read to its end', () => {
      const places: Place[] = [];
      const {damaged} = readLines(at('beyond.jsonl'), (_line, place) => places.push(place));
      expect(damaged).to.have.length(count);
      expect(places.map(lineAt)).to.deep.equal(linesAsRead);
    });
  });
});
