/** A journal of schema 7 is short, keeps its long texts beside it, and loses nothing by that. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {compactJournal} from '../../../../harness/gradebook/commands/compact-journal';
import {decompressJson} from '../../../../harness/gradebook/journal/compression';
import {Journal} from '../../../../harness/gradebook/journal/journal';
import type {JournalLine} from '../../../../harness/gradebook/journal/journal';
import {readLines} from '../../../../harness/gradebook/journal/journal-lines';
import type {LabFound} from '../../../../harness/grade/model/found';
import type {Grade} from '../../../../harness/grade/model/grade';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import {notesOnLostFailures} from '../../../../harness/gradebook/reports/lost-failures';
import {forgetInResults} from '../../../../harness/gradebook/upkeep/forget';
import {gatherInto} from '../../../../harness/gradebook/upkeep/one-journal';
import {removeNow} from '../../../../harness/system/remove-folder.js';
import {foundLab, foundLine, foundScenario, madeRun, writtenJournal} from '../grading/made-grades';

const TESTS = 100;

/** Two tests fail, and one of them also with stand-ins. */
function failingLab(name: string): LabFound {
  const failure = {
    verdict: 'failed', cause: 'rule', reason: 'S1 did not vote', text: `text of ${name}\nline two`,
    picture: `<svg>picture of ${name}</svg>`, recording: `recording of ${name}`,
  } as const;
  const stoodIn = {verdict: 'failed', seedsRun: 1, seedsPassed: 0, text: 'stood in'} as const;
  const scenarios = Array.from({length: TESTS}, (_, n) => foundScenario({
    name: `test-${n}`, title: `a long title of the test with the number ${n}`, weight: 10 / TESTS,
    ...n === 7 && failure, ...n === 50 && {...failure, stoodIn},
  }));
  return foundLab(3, 10, {scenarios, standIns: 'judged'});
}

const NAMES = ['ada-lovelace', 'ben-moog', 'cleo-ash'];
const LINES: readonly JournalLine[] = [
  madeRun(NAMES, {labs: [3], at: '2026-10-01T00:00:00.000Z'}),
  ...NAMES.map(name => foundLine(name, [failingLab(name)], {at: '2026-10-02T00:00:00.000Z'})),
];

function packedJournal(lines = LINES, name = 'journal.jsonl'): string {
  const file = path.join(path.dirname(writtenJournal([])), name);
  const journal = new Journal(file);
  journal.appendAll(lines);
  journal.close();
  return file;
}

function wholeGrades(file: string): readonly Grade[] {
  const {grades, whole} = classGradesIn(file);
  return grades.map(whole);
}

function failureFiles(journal: string): readonly string[] {
  const folder = path.join(path.dirname(journal), 'failures');
  return fs.readdirSync(folder).sort().map(name => path.join(folder, name));
}

function fileOf(name: string, journal: string): string {
  return failureFiles(journal).find(file => fs.readFileSync(file, 'utf8').includes(name))!;
}

function editLines(file: string, edit: (lines: string[]) => string[]): void {
  const lines = fs.readFileSync(file, 'utf8').trimEnd().split('\n');
  fs.writeFileSync(file, `${edit(lines).join('\n')}\n`);
}

describe('a packed journal', () => {
  const expected = wholeGrades(writtenJournal(LINES));

  it('gives the grades of an unpacked one, with all their texts', () => {
    expect(wholeGrades(packedJournal())).to.deep.equal(expected);
    expect(expected[0]!.labs[0]!.scenarios[7]!.recording).to.equal('recording of ada-lovelace');
  });

  it('needs under 1 kB and one file for each further grading', () => {
    const [few, all] = [packedJournal(LINES.slice(0, -1)), packedJournal()];
    expect(fs.statSync(all).size - fs.statSync(few).size).to.be.below(1_000);
    expect(failureFiles(all)).to.have.length(NAMES.length);
  });

  it('still reads what the first kit of schema 7 has compressed', () => {
    expect(decompressJson('eLumms2bqyYmD8fWAgAPvA3W'))
      .to.deep.equal({files: ['commit.ts', 'compaction.ts']});
  });

  it('packs a long class list', () => {
    const run = madeRun(Array.from({length: 1_000}, (_, n) => `student-${n}`));
    const file = packedJournal([run]);
    const read: JournalLine[] = [];
    readLines(file, line => read.push(line));
    expect(read).to.deep.equal([run]);
    expect(fs.statSync(file).size).to.be.below(JSON.stringify(run).length / 3);
  });

  it('survives another order of its lines, and a checkout with CRLF', () => {
    const file = packedJournal();
    editLines(file, ([run, tests, ...found]) => [run!, ...found, tests!].map(line => `${line}\r`));
    for (const side of failureFiles(file)) {
      expect(fs.readFileSync(side, 'utf8')).not.to.include('\n');
      fs.appendFileSync(side, '\r\n');
    }
    expect(wholeGrades(file)).to.deep.equal(expected);
    expect(notesOnLostFailures(classGradesIn(file))).to.deep.equal([]);
  });

  it('reports the lines whose verdicts or tests are damaged', () => {
    const damage = (line: string): string => line.replace(/("packed":".{30})./, '$1AA');
    const damagedLines = (position: number): readonly number[] => {
      const file = packedJournal();
      editLines(file, lines => lines.with(position, damage(lines[position]!)));
      return readLines(file, () => undefined).damaged;
    };
    expect(damagedLines(3)).to.deep.equal([4]);
    expect(damagedLines(1)).to.deep.equal([3, 4, 5]);
  });

  const damages: Readonly<Record<string, (file: string) => void>> = {
    missing: file => removeNow(file),
    'cut short': file => fs.truncateSync(file, 20),
    edited: file => fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace('text', 'next')),
  };
  for (const [name, damage] of Object.entries(damages)) {
    it(`keeps all points and names the student if a file of failures is ${name}`, () => {
      const file = packedJournal();
      damage(fileOf('ben-moog', file));
      const grades = classGradesIn(file);
      const whole = grades.grades.map(grades.whole);
      expect(whole.map(({total}) => total)).to.deep.equal([9.8, 9.8, 9.8]);
      expect(whole[1]!.labs[0]!.scenarios[7])
        .to.include.keys('reason').and.not.include.keys('text');
      expect(notesOnLostFailures(grades)).to.have.length(1);
      expect(notesOnLostFailures(grades)[0]).to.match(/missing or damaged.*: ben-moog$/);
    });
  }

  it('is merged with its failures, also after a merge of the journal alone', () => {
    const [source, alone, target] = [packedJournal(), writtenJournal([]), writtenJournal([])];
    fs.copyFileSync(source, alone);
    gatherInto(target, [alone]);
    expect(wholeGrades(target).map(({total}) => total)).to.deep.equal([9.8, 9.8, 9.8]);
    gatherInto(target, [source]);
    expect(wholeGrades(target)).to.deep.equal(expected);

    const fresh = writtenJournal([]);
    gatherInto(fresh, [source]);
    expect(wholeGrades(fresh)).to.deep.equal(expected);
  });

  it('is not used for a shard, whose one file has everything', () => {
    const shard = packedJournal(LINES, 'journal-1-of-1.jsonl');
    expect(fs.existsSync(path.join(path.dirname(shard), 'failures'))).to.equal(false);
    const target = writtenJournal([]);
    gatherInto(target, [shard]);
    expect(wholeGrades(target)).to.deep.equal(expected);
    expect(fs.readFileSync(target, 'utf8')).not.to.include('picture of');
  });

  it('is what compact makes of an older journal', () => {
    const file = writtenJournal(LINES);
    const {bytesBefore, bytesAfter} = compactJournal(file);
    expect(bytesAfter).to.be.below(bytesBefore / 10);
    expect(wholeGrades(file)).to.deep.equal(expected);
  });

  it('loses the failures of outdated gradings when it is compacted', () => {
    const again = foundLine('ben-moog', [failingLab('newer')], {at: '2026-10-03T00:00:00.000Z'});
    const file = packedJournal([...LINES, again]);
    const before = wholeGrades(file);
    compactJournal(file);
    expect(fileOf('ben-moog', file)).to.equal(undefined);
    expect(wholeGrades(file)).to.deep.equal(before);
  });

  it('loses the failures of a forgotten student, also in a copy that merges it', () => {
    const [file, copy] = [packedJournal(), packedJournal()];
    forgetInResults(file, 'ben-moog');
    gatherInto(copy, [file]);
    for (const journal of [file, copy]) {
      expect(fileOf('ben-moog', journal)).to.equal(undefined);
      expect(wholeGrades(journal)).to.deep.equal([expected[0], expected[2]]);
    }
  });
});
