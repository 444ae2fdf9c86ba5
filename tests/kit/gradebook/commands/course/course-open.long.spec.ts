/** `course open` as a process: who gets in, what it serves, and what it leaves in results/. */
import {expect} from 'chai';
import fs from 'node:fs';
import http from 'node:http';
import type {IncomingMessage} from 'node:http';
import {once} from 'node:events';
import path from 'node:path';
import {text as readText} from 'node:stream/consumers';
import sinon from 'sinon';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {CourseChange} from '../../../../../harness/gradebook/commands/course/course-reports';
import {forgetInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {LiveCourse} from '../../../../../harness/gradebook/commands/open/live-course';
import {ResultsFollower} from '../../../../../harness/gradebook/commands/open/results-follower';
import {readGivenLines} from '../../../../../harness/gradebook/journal/given';
import {journalFile, lockResults} from '../../../../../harness/gradebook/journal/journal';
import {MARKING_PATHS} from '../../../../../harness/gradebook/marking/edits/protocol';
import {markingScript} from '../../../../../harness/gradebook/marking/page-script';
import {FolderInUse} from '../../../../../harness/system/folder-lock';
import {flotilla} from '../../../cli/run-flotilla';
import {foundLab} from '../../grading/made-grades';
import {eventually} from '../../../waiting';
import {OpenedCourse} from '../../trials/opened-course';
import {fullStatus} from '../../trials/status-text';
import {printedBy} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {gradeOfStudent, makeGradedTrial, TrialSheet} from '../../trials/trial-sheet';
import {ALL_REPORTS} from '../../trials/trial-shortcuts';

const ADA_PAGE = '/report/submissions/s100.html';
const UPLOADS = ['canvas.csv', 'grades.csv', 'totals.csv', 'feedback'];

describe('course open', () => {
  let trial: TrialCourse;
  let opened: OpenedCourse;

  async function gradeTrial(): Promise<void> {
    trial = await makeGradedTrial();
    trial.reports = ALL_REPORTS;
    await printedBy(() => reportCourse(trial.open()));
  }

  async function cleanUp(): Promise<void> {
    await opened.stop();
    trial.remove();
  }

  function listUploads(): readonly string[] {
    return UPLOADS.filter(name => fs.existsSync(path.join(trial.folder, 'results', name)));
  }

  function uploadedLab(id: string): string {
    return trial.gradebook()[id]!.split(',')[0]!;
  }

  /** Sends the path exactly as it is given, which `fetch` does not. */
  async function request(place: string, {headers = {}, chunks = []}: {
    readonly headers?: http.OutgoingHttpHeaders; readonly chunks?: readonly Buffer[];
  } = {}): Promise<{status: number | undefined; text: string}> {
    const method = chunks.length === 0 ? 'GET' : 'POST';
    const sent = http.request(opened.address, {path: place, method, headers});
    const answered = once(sent, 'response');
    for (const chunk of chunks) await new Promise(resolve => sent.write(chunk, resolve));
    sent.end();
    const [response] = await answered as [IncomingMessage];
    return {status: response.statusCode, text: await readText(response)};
  }

  function withKey(place: string): string {
    return new URL(opened.address).pathname + place;
  }

  describe('while it runs', () => {
    before(async () => {
      await gradeTrial();
      await trial.confirmMissing();
      opened = await OpenedCourse.start(trial.folder);
    });
    after(cleanUp);

    it('adds its script to the staff\'s pages, and to no page of a student', async () => {
      const [mistake] = /mistakes\/[^"]+\.html/.exec(await opened.get('/report/lab-1.html'))!;
      for (const page of ['/report/index.html', `/report/${mistake}`, ADA_PAGE]) {
        expect(await opened.get(page)).to.include(markingScript()).and.include('connect-src');
        expect(trial.read(`results${page}`)).not.to.include('connect-src');
      }
      expect(await opened.get('/feedback/s100.html'))
        .to.equal(trial.read('results/feedback/s100.html'));
    });

    it('refuses requests without the key, from another origin, or too large', async () => {
      const journal = trial.read('results/journal.jsonl');
      const edit = await opened.edit('Ada', 'comment', 'Let me in');
      const chunks = [Buffer.from(JSON.stringify(edit))];
      const save = withKey(MARKING_PATHS.save);
      const answers = [
        await request(ADA_PAGE),
        await request(MARKING_PATHS.save, {chunks}),
        await request(`/${'0'.repeat(32)}${MARKING_PATHS.save}`, {chunks}),
        await request(save, {chunks, headers: {origin: 'https://other.example'}}),
        await request(save, {chunks, headers: {'sec-fetch-site': 'same-site'}}),
        await request(save, {chunks: [...chunks, Buffer.alloc(1_000_000, ' ')]}),
      ];
      expect(answers.map(({status}) => status)).to.deep.equal([403, 403, 403, 403, 403, 413]);
      const broken = await request(save, {chunks: [Buffer.from('{')]});
      expect(broken.text).to.include('"refused"');
      expect(trial.read('results/journal.jsonl')).to.equal(journal);
    });

    it('serves no file by its path', async () => {
      for (const place of [
        '/../course.json', '/report/../../course.json', '/%2e%2e/course.json', '/..\\course.json',
        '/course.json', '/journal.jsonl', '/canvas.csv', '/s100.json', '/%', '/constructor',
      ]) {
        expect(await request(withKey(place)), place)
          .to.deep.equal({status: 404, text: 'There is no such page.\n'});
      }
    });

    it('keeps characters whole that arrive in several chunks', async () => {
      const edit = await opened.edit('Cleo', 'comment', 'Schön, 合意 🙂');
      const chunks = [...Buffer.from(JSON.stringify(edit))].map(byte => Buffer.of(byte));
      await request(withKey(MARKING_PATHS.save), {chunks});
      expect(await opened.get('/feedback/s102.html')).to.include('Schön, 合意 🙂');
    });

    it('writes the files for upload after a save', async () => {
      await opened.send(await opened.edit('Ada', 'adjustment', '1'));
      await eventually('the files are back', () => listUploads().length === UPLOADS.length);
      expect(uploadedLab('s100')).to.equal('9');
      expect(trial.read('results/feedback/s100.html')).to.include('oral check');
      const given = readGivenLines(journalFile(trial.open().resultsFolder));
      expect(JSON.stringify(given)).to.include('Lab 1 (91) 4100 9');
    });

    it('notices an undo, a sheet and a compaction', async () => {
      await opened.send(await opened.edit('Ben', 'comment', 'Soon undone'));
      expect(await opened.get('/report/submissions/s101.html')).to.include('Soon undone');
      expect(flotilla(['course', 'undo', '--course', trial.folder])).to.include({code: 0});
      expect(await opened.get('/report/submissions/s101.html')).not.to.include('Soon undone');

      await opened.send(await opened.edit('Ben', 'comment', 'Soon reworded'));
      const begun = await opened.edit('Ben', 'comment', 'From the page');
      await (await TrialSheet.write(trial)).set('s101', {comment: 'From a sheet'}).give();
      expect(await opened.send(begun)).to.include({outcome: 'conflict', cause: 'sheet'});
      expect(flotilla(['course', 'compact', '--course', trial.folder])).to.include({code: 0});
      expect(await opened.get('/report/submissions/s101.html')).to.include('From a sheet');
    });

    it('gives the marker a sentence while another command has the lock', async () => {
      const edit = await opened.edit('Ben', 'adjustment', '2');
      const unlock = lockResults(journalFile(trial.open().resultsFolder));
      const answer = await opened.send(edit).finally(unlock);
      expect(answer).to.include({outcome: 'refused'});
      expect(answer).to.have.property('text').that.includes('Another command is writing');
      expect(await opened.send(edit)).to.include({outcome: 'saved'});
    });

    it('leaves no outdated gradebook if a save comes during another command', async () => {
      const change = new CourseChange(trial.open());
      const grades = change.record();
      await opened.send(await opened.edit('Ada', 'adjustment', '-3'));
      await printedBy(() => change.finish(grades, 'Done.'));
      await eventually('the files are back', () => listUploads().length === UPLOADS.length);
      expect(uploadedLab('s100')).to.equal('5');
    });

    for (const [name, damage, sentence] of [
      ['course.json', '{', 'course.json'],
      ['students.csv', '<<<<<<< HEAD\n', 'students.csv has a conflict from git'],
      ['results/journal.jsonl', '<<<<<<< HEAD\n', 'journal.jsonl has a conflict from git'],
    ] as const) {
      it(`saves nothing while ${name} is broken, and goes on once it is mended`, async () => {
        const edit = await opened.edit('Ada', 'comment', `After ${name}`);
        const sound = trial.read(name);
        trial.write(`course/${name}`, sound + damage);
        expect(await opened.get(ADA_PAGE)).to.match(/^The course cannot be marked now: .*\n$/);
        expect(await opened.send(edit)).to.have.property('text').that.includes(sentence);
        trial.write(`course/${name}`, sound);
        expect(await opened.send(edit)).to.include({outcome: 'saved'});
      });
    }

    it('notices an edit of the class list', async () => {
      trial.write('course/students.csv', trial.read('students.csv').replace('Moog', 'Mogg'));
      expect(await opened.get('/report/submissions/s101.html')).to.include('Ben Mogg');
    });

    it('answers a wrong lab or a used port with one line and exit code 2', () => {
      const {port} = new URL(opened.address);
      for (const [words, line] of [
        [['2'], 'lab 2 is not graded yet'], [['99'], '99'], [['1', '--port', port], 'is taken'],
      ] as const) {
        const {code, out, err} = flotilla(['course', 'open', ...words, '--course', trial.folder]);
        expect({code, out}).to.deep.equal({code: 2, out: ''});
        expect(err).to.match(/^flotilla: .*\n$/).and.include(line);
      }
    });

    it('forgets a student whose files are held back', async () => {
      await opened.send(await opened.edit('Ben', 'comment', 'Soon forgotten'));
      await printedBy(async () => expect(await forgetInCourse(trial.open(), 's101')).to.equal(0));
      expect(await opened.get('/feedback/s101.html')).to.equal('There is no such page.\n');
    });

    it('finishes the reports at Ctrl-C, and says what to upload', async function interrupt() {
      // Windows cannot send Ctrl-C to one process.
      if (process.platform === 'win32') this.skip();
      await opened.send(await opened.edit('Cleo', 'adjustment', '-1'));
      expect(await opened.stop('SIGINT')).to.equal(0);
      // The real kit of this process finds that the fake worker's grades need a regrade.
      expect(opened.output).to.include('lab 1: 10 -> 9')
        .and.match(/\. 1 item can still change a grade \(\S+\)\. .* upload .*canvas\.csv\n$/);
      expect(opened.output, 'the forgotten student').not.to.match(/Ben|s101/);
      expect(uploadedLab('s102')).to.equal('9');
      expect(fullStatus(trial.open())).not.to.include('reports');
    });
  });

  describe('with a second lab', () => {
    before(async () => {
      await gradeTrial();
      trial.handIn('hidden/anon_x9Yab', 7, {version: 'written by Dan Roe'});
      trial.handIn('hidden/s104', 5, {version: 'written by Eve Stone'});
      await trial.grade(2, 'hidden');
      opened = await OpenedCourse.start(trial.folder, {lab: 2});
    });
    afterEach(() => sinon.restore());
    after(cleanUp);

    it('shows neither the name nor the code of an anonymous submission', async () => {
      const answer = await opened.send(await opened.edit('anon_x9Yab', 'comment', 'Well done'));
      const pages = await Promise.all(['/report/submissions', '/feedback']
        .map(folder => opened.get(`${folder}/anon_x9Yab.html`)));
      for (const page of pages) expect(page).to.include('Well done');
      const marks = [answer, await opened.marksOf('anon_x9Yab')];
      expect(JSON.stringify([pages, marks])).not.to.include('Dan Roe');
      expect(await opened.get('/report/lab-2.html')).not.to.include('written by Dan');
      expect(await opened.get('/report/submissions/s104.html')).to.include('written by Eve');
    });

    it('leaves the reports to the command that has saved, unless that one has ended', async () => {
      await opened.send(await opened.edit('anon_x9Yab', 'adjustment', '1'));
      await opened.stop();
      const clock = sinon.useFakeTimers({toFake: ['setInterval', 'clearInterval']});
      const live = new LiveCourse(trial.folder, 1);
      const lock = sinon.stub(live, 'lockReports').throws(new FolderInUse());
      const follower = new ResultsFollower(live, () => undefined);
      await clock.tickAsync(3_000);
      expect(lock.called, 'locked at once').to.equal(false);
      await clock.tickAsync(3_000);
      expect(lock.called, 'locked later').to.equal(true);
      await follower.stop();
    });
  });

  describe('at a terminal\'s Ctrl-C', () => {
    before(async () => {
      await gradeTrial();
      const lab = foundLab(1, 6);
      const shown = {text: 'Its text.', picture: '<svg></svg>', recording: 'AAAA'};
      const scenarios = lab.scenarios
        .map(scenario => (scenario.verdict === 'failed' ? {...scenario, ...shown} : scenario));
      trial.judge = () => ({labs: [{...lab, scenarios}]});
      trial.handIn('later/s103', 6);
      await trial.grade(1, 'later');
      opened = await OpenedCourse.start(trial.folder, {hasOwnGroup: true});
    });
    after(cleanUp);

    it('writes a page with a player, although the bundler has ended', async function interrupt() {
      // Windows has no process groups.
      if (process.platform === 'win32') this.skip();
      await opened.get(ADA_PAGE);
      await opened.send(await opened.edit('Dan', 'adjustment', '-1'));
      expect(await opened.pressCtrlC(), opened.output).to.equal(0);
      expect(listUploads()).to.deep.equal(UPLOADS);
      expect(trial.read('results/report/submissions/s103.html')).to.include('data-recording=');
    });
  });

  describe('when it is killed', () => {
    beforeEach(gradeTrial);
    afterEach(cleanUp);

    const isAct = 'String(second).includes(\'"type":"edit"\')';
    for (const [moment, call, condition, lastStep, isRecorded] of [
      ['while it puts the gradebooks away', 'renameSync',
        '/held-back/.test(second)', 'second', false],
      ['in the middle of the act', 'writeSync', isAct, 'second.subarray(0, 90)', false],
      ['before it answers', 'writeSync', isAct, 'second', true],
      ['while it brings the gradebooks back', 'renameSync',
        '/held-back/.test(first) && !/held-back/.test(second)', 'second', true],
    ] as const) {
      it(`${moment}, no file for upload is outdated, and a retry counts once`, async () => {
        const preload = trial.write('kill.js', `const fs = require('node:fs');
          const real = fs.${call};
          fs.${call} = (first, second, ...rest) => {
            if (!(${condition})) return real(first, second, ...rest);
            real(first, ${lastStep});
            process.kill(process.pid, 'SIGKILL');
          };`);
        opened = await OpenedCourse.start(trial.folder, {preload});
        const edit = await opened.edit('Ada', 'adjustment', '1');
        await opened.send(edit).catch(() => undefined);
        await opened.ended;

        expect(gradeOfStudent(trial, 's100').total).to.equal(isRecorded ? 9 : 8);
        for (const name of isRecorded ? listUploads() : []) {
          expect(name).to.equal('grades.csv');
          expect(trial.read('results/grades.csv')).to.match(/s100.*,9\b/);
        }
        expect(fullStatus(trial.open())).to.include('run: course report');
        await printedBy(() => reportCourse(trial.open()));
        expect(listUploads()).to.deep.equal(UPLOADS);
        expect(uploadedLab('s100')).to.equal(isRecorded ? '9' : '8');

        opened = await OpenedCourse.start(trial.folder);
        expect(await opened.send(edit)).to.include({outcome: 'saved'});
        expect(trial.read('results/journal.jsonl').match(/"type":"edit"/g)).to.have.length(1);
        expect(gradeOfStudent(trial, 's100').total).to.equal(9);
      });
    }
  });
});
