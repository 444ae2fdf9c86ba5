/** The journal says what went into gradebooks, so a clone without the reports knows it too. */
import {expect} from 'chai';
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {compactJournal} from '../../../../harness/gradebook/commands/compact-journal';
import {mergeIntoCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {forgetInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {
  appendGivenLines, makeGivenLines, readGivenLines,
} from '../../../../harness/gradebook/journal/given';
import {ownReports, STAMP_FILE} from '../../../../harness/gradebook/reports/writing/report-files';
import {clearReports} from '../../../../harness/gradebook/reports/reports';
import {writeCacheFile} from '../../../../harness/system/cache-file.js';
import {emailOf, idOf, NAMES, printedBy, tickOnEachLook} from '../trials/trial-course';
import {UploadStaff} from '../trials/trial-uploads';
import type {Command, Route} from '../trials/trial-uploads';

const [ADA, BEN, CLEO] = [0, 1, 2];
const OMITS = 'canvas.csv (without the unchanged lab 1)';
const JOURNAL = 'results/journal.jsonl';

describe('the journal\'s memory of gradebooks', () => {
  let staff: UploadStaff;
  const run = (type: Command['type'], who = ADA, lab = 1): Promise<string> =>
    staff.run({type, who, lab, amount: 5});
  const locateJournal = (): string => staff.trial.at(`course/${JOURNAL}`);
  const readJournal = (): string => staff.trial.read(JOURNAL);
  const writeJournal = (text: string): string => staff.trial.write(`course/${JOURNAL}`, text);
  const readGiven = (): string => JSON.stringify(readGivenLines(locateJournal()));
  const dropGiven = (): string =>
    writeJournal(readJournal().replace(/^\{"kind":"given".*\n/gm, ''));
  const forget = (who: number): Promise<string> =>
    printedBy(() => forgetInCourse(staff.trial.open(), idOf(who)));

  function becomeClone(): void {
    clearReports(staff.trial.at('course/results'));
    fs.rmSync(staff.trial.at('course/results/.answers.json'), {force: true});
  }

  /** Ada gets 5 points in lab 1, and Cleo a 0. */
  async function begin(route: Route): Promise<void> {
    staff = new UploadStaff(route);
    expect(await run('grade') + await staff.confirmAll()).to.include(' Upload ');
    staff.upload(1);
    expect(staff.platform.read(CLEO, 'lab 1').text).to.equal('0');
  }

  async function expectClearedZero(): Promise<void> {
    await run('extend', CLEO);
    staff.upload(1);
    expect(staff.platform.read(CLEO, 'lab 1').text).to.equal('');
  }

  beforeEach(() => void tickOnEachLook());
  afterEach(() => {
    sinon.restore();
    staff.trial.remove();
  });

  for (const route of ['Canvas', 'moodle.csv'] as const) {
    describe(`with ${route}`, () => {
      beforeEach(() => begin(route));

      it('lets a clone clear a 0, after a compact', async () => {
        compactJournal(locateJournal());
        becomeClone();
        await expectClearedZero();
      });

      it('loses only the forgotten student, also to lines that come back', async () => {
        const before = readJournal();
        expect(readGiven()).to.include(idOf(BEN));
        await forget(BEN);
        expect(readGiven()).to.not.include(idOf(BEN)).and.not.include(emailOf(BEN));
        writeJournal(readJournal() + before.replaceAll('"given","schema"', '"given", "schema"'));
        await expectClearedZero();
        expect(readGiven()).to.not.include(idOf(BEN));
      });

      it('gets no line from a repeated report, or from status', async () => {
        await run('report');
        const journal = readJournal();
        await run('report');
        staff.readStatus();
        expect(readJournal()).to.equal(journal);
      });

      it('keeps the lines of a merge that is undone', async () => {
        const given = readGiven();
        staff.trial.write(`other/${JOURNAL}`, readJournal());
        dropGiven();
        await printedBy(() => mergeIntoCourse(staff.trial.open(), [staff.trial.at('other')]));
        expect(await run('undo')).to.include('erge');
        expect(readGiven()).to.include(given.slice(1, -1));
      });
    });
  }

  it('lets a clone omit an advised lab, in any order of the lines', async () => {
    await begin('Canvas');
    await run('adjust', BEN);
    await run('report');
    const given = readJournal().match(/^\{"kind":"given".*\n/gm)!;
    dropGiven();
    writeJournal(readJournal() + given.toReversed().join(''));
    becomeClone();
    expect(await run('grade', ADA, 2)).to.include(OMITS);
  });

  it('sends a correction again that a colleague\'s later upload has taken back', async () => {
    await begin('Canvas');
    const shared = readJournal();
    await run('adjust');
    await run('report');
    const corrected = readJournal();
    writeJournal(shared);
    becomeClone();
    expect(await run('report')).to.include(' Upload ');
    writeJournal(readJournal() + corrected.slice(shared.length));
    expect(await run('grade', ADA, 2) + await staff.trial.confirmMissing())
      .to.include(' Upload ').and.not.include(OMITS);
  });

  it('takes no other line ends for a newer export', async () => {
    await begin('Canvas');
    staff.trial.write('course/students.csv', staff.trial.read('students.csv')
      .replace(/\r?\n/g, ending => (ending === '\n' ? '\r\n' : '\n')));
    expect(await run('grade', ADA, 2)).to.include(OMITS);
  });

  it('has a withheld lab in canvas.csv until the kit has said "Upload"', async () => {
    staff = new UploadStaff('Canvas');
    staff.markOnPlatform(ADA, 'lab 1', '7');
    staff.exportAgain();
    expect(await run('grade')).to.not.include(' Upload ');
    expect(await run('grade', ADA, 2)).to.not.include(' Upload ').and.not.include(OMITS);
    expect(await staff.confirmAll()).to.include(' Upload ').and.not.include(OMITS);
    expect(await run('adjust', ADA, 2)).to.not.include(OMITS);
    expect(await run('report', ADA, 2)).to.include(OMITS);
  });

  it('takes over a 0 that only the memory.bin of 0.10.0 shows, and only once', async () => {
    await begin('Canvas');
    dropGiven();
    const hash = crypto.hash('sha256', 'Lab 1 (91) 4102 0', 'base64').slice(0, 8);
    const writeMemory = (): void =>
      writeCacheFile(staff.trial.at('course/results/memory.bin'), JSON.stringify([hash]));
    writeMemory();
    await expectClearedZero();
    writeMemory();
    await run('report all');
    expect(readGiven().split(hash)).to.have.length(2);
  });

  for (const place of ['here', 'in another clone']) {
    it(`takes over the others' marks from memory.bin after a forget ${place}`, async () => {
      await begin('Canvas');
      await run('extend', CLEO);
      const hashes = readGivenLines(locateJournal()).flatMap(({students = []}) => students)
        .flatMap(({marks = []}) => marks)
        .map(mark => crypto.hash('sha256', mark, 'base64').slice(0, 8));
      dropGiven();
      if (place !== 'here') {
        await forget(BEN);
        becomeClone();
        fs.rmSync(staff.trial.at(`course/results/${STAMP_FILE}`), {force: true});
      }
      const file = staff.trial.at('course/results/memory.bin');
      ownReports(path.dirname(file))
        .writeBy('memory.bin', () => writeCacheFile(file, JSON.stringify(hashes)));
      await (place === 'here' ? forget(BEN) : run('report all'));
      expect(fs.existsSync(file)).to.equal(false);
      expect(readGiven()).to.not.match(/formerHashes|4101/);
      staff.upload(1);
      expect(staff.platform.read(CLEO, 'lab 1').text).to.equal('');
    });
  }

  it('forgets a sender whom an undo has taken out of the class', async () => {
    staff = new UploadStaff('moodle.csv');
    staff.trial.write('course/students.csv', 'id,name,email\n');
    for (const who of [ADA, BEN, CLEO]) {
      staff.trial.handIn(`download ${who}/work${who}`, 5, {version: String(who)});
      const roster = staff.trial.write('roster.csv',
        `submission,id,name,email\nwork${who},${idOf(who)},${NAMES[who]},${emailOf(who)}\n`);
      await staff.trial.grade(1, `download ${who}`, {roster});
      if (who !== ADA) await run('undo');
    }
    staff.trial.write(`other/${JOURNAL}`, readJournal());
    expect(await forget(BEN)).to.include('Forgot Ben Moog (s101)').and.not.include('still mention');
    await printedBy(() => mergeIntoCourse(staff.trial.open(), [staff.trial.at('other')]));
    expect(readJournal()).to.not.include(emailOf(BEN));
    expect(readGiven()).to.include(emailOf(ADA)).and.include(emailOf(CLEO));
    expect(staff.readStatus()).to.include(emailOf(CLEO)).and.not.include(emailOf(BEN));
  });

  it('packs the line of a large class', async () => {
    await begin('Canvas');
    const students = Array.from({length: 1_000}, (_, n) => ({
      who: [{student: {id: `s${n}`, email: `s${n}@school.example`}, submission: ''}],
      marks: [`Lab 2 (92) ${5_000 + n} ${n % 9}`, `Lab 2 (92) ${5_000 + n} any mark since `],
    }));
    const {length} = readJournal();
    appendGivenLines(locateJournal(), makeGivenLines({students}, []));
    expect(readJournal().length - length).to.be.below(25_000);
    compactJournal(locateJournal());
    expect(readGivenLines(locateJournal()).at(-1)!.students).to.deep.equal(students);
  });
});
