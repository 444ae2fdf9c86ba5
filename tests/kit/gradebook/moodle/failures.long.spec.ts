/** Each failure of Moodle, and each assignment that cannot be served, gets one line. */
import {expect} from 'chai';
import {execFile, spawnSync} from 'node:child_process';
import type {ServerResponse} from 'node:http';
import {promisify} from 'node:util';
import {askForToken} from '../../../../harness/gradebook/commands/course/course-token';
import {readCourseAddress} from '../../../../harness/gradebook/moodle/site';
import {ConnectedCourse, failureOf} from './connected-course';
import {RecordedMoodle, TOKEN} from './recorded-moodle';

const moodle = new RecordedMoodle();

const FAILURES: Record<string, (response: ServerResponse) => unknown> = {
  'does not know the token': response => response.end('{"errorcode":"invalidtoken"}'),
  'in maintenance': response => response.end('{"errorcode":"sitemaintenance"}'),
  'web services for the mobile app are off': response => response.writeHead(403).end(),
  'lacks a right': response => response.end('{"warnings":[{"warningcode":"2","message":"No"}]}'),
  'a page in place of data': response => response.end(`<html>${TOKEN}</html>`),
  'cannot read Moodle\'s answer': response => response.end('{"courses":7}'),
  'follows no redirect': response => response.writeHead(307, {location: '/elsewhere'}).end(),
  'Moodle says: bad ***': response => response.end(`{"errorcode":"x","message":"bad ${TOKEN}"}`),
};

const SETTINGS = {
  'Anonymous submissions': ['"blindmarking":0', '"blindmarking":1'],
  'a scale': ['"grade":10', '"grade":-2'],
  'a maximum of 100': ['"grade":10', '"grade":100'],
  'grants attempts automatically': ['"manual"', '"automatic"'],
  'Feedback files': ['"plugin":"file","subtype":"assignfeedback"', '"plugin":"","subtype":""'],
  'Grade penalties': ['"grade":10', '"grade":10,"gradepenalty":1'],
  'several markers': ['"markingworkflow":0,"markingallocation":0',
    '"markingworkflow":1,"markingallocation":1,"markercount":1,"optionalmarkercount":1'],
} as const;

const GRADING_METHODS = {
  'a rubric or a marking guide': ['"method":null', '"method":"rubric"'],
  'a teacher who may edit it': ['"advancedgrading"', '"unknown"'],
} as const;

function editAnswers(start: string, from: string | RegExp, to: string) {
  moodle.intercept = (request, response) => {
    if (!request.key.startsWith(start)) return false;
    void moodle.answer(request).then(text => response.end(String(text).replace(from, to)));
    return true;
  };
}

describe('failures of a connected Moodle', () => {
  let trial: ConnectedCourse;
  before(async () => {
    await moodle.start();
    trial = new ConnectedCourse(moodle.address);
    moodle.play('fetch');
    await trial.fetch(1);
  });
  beforeEach(() => moodle.play('fetch'));
  after(() => {
    moodle.stop();
    trial.remove();
  });

  for (const [words, answer] of Object.entries(FAILURES)) {
    it(`says "${words}", and records nothing`, async () => {
      const journal = trial.read('results/journal.jsonl');
      moodle.intercept = (_request, response) => Boolean(answer(response));
      expect(await failureOf(trial.fetch(1)))
        .to.match(/^WrongUse: .*$/).and.include(words).and.not.include(TOKEN);
      expect(moodle.requests).to.have.length(1);
      expect(trial.read('results/journal.jsonl')).to.equal(journal);
    });
  }

  for (const [words, [from, to]] of Object.entries(SETTINGS)) {
    it(`refuses an upload with "${words}" before it sends anything`, async () => {
      moodle.play('look');
      editAnswers('mod_assign_get_assignments', from, to);
      expect(await failureOf(trial.upload(1))).to.include(words);
      expect(moodle.requests).to.have.length.below(3);
    });
  }

  for (const [words, [from, to]] of Object.entries(GRADING_METHODS)) {
    it(`refuses an upload with "${words}"`, async () => {
      moodle.play('look');
      editAnswers('core_course_get_course_module', from, to);
      expect(await failureOf(trial.upload(1))).to.include(words);
    });
  }

  it('takes the token to no other address', async () => {
    editAnswers('mod_assign_get_submissions', /\/webservice\//g, '/other/');
    expect(await failureOf(trial.fetch(1))).to.include('the token goes nowhere else');
    expect(moodle.requests.filter(({url}) => url.includes('other'))).to.deep.equal([]);
    expect(() => readCourseAddress('http://moodle.example/course/view.php?id=3')).to.throw('https');
  });

  it('leaves out a file over the limit, and names it', async () => {
    editAnswers('mod_assign_get_submissions', /"filesize":\d+/g, '"filesize":300000000');
    expect(await trial.fetch(1)).to.match(/more than 256 MB: .*Ada Lovelace/);
    moodle.play('look');
    expect(await failureOf(trial.upload(1))).to.include('1 item can still change a grade');
  });

  for (const name of ['../log.ts', '..\\log.ts']) {
    it(`leaves out a file called ${name}, and names it`, async () => {
      editAnswers('mod_assign_get_submissions', '"log.ts"', JSON.stringify(name));
      expect(await trial.fetch(1)).to.include('unusable names').and.include(name);
    });
  }

  it('refuses the app\'s link of another site', async () => {
    const link = `moodlemobile://token=${btoa(`0123:::${TOKEN}`)}`;
    const asking = askForToken(readCourseAddress(moodle.address), () => Promise.resolve(link));
    expect(await failureOf(asking)).to.include('not the app\'s link');
  });

  it('shows no password at a terminal that is pasted together with the username', async () => {
    moodle.intercept = (_request, response) => !!response.end(JSON.stringify({token: TOKEN}));
    const script = `process.stdin.isTTY = true;
      require('./harness/host/register.js');
      const {main} = require('./harness/cli/main.ts');
      void main(['course', 'token', '--course', process.argv[1]]);`;
    const running = promisify(execFile)(process.execPath, ['-e', script, trial.folder]);
    running.child.stdin!.end('teacher\rsecret-word\r');
    const {stdout, stderr} = await running;
    expect(stdout.trim()).to.equal(TOKEN);
    expect(moodle.requests[0]!.form.get('password')).to.equal('secret-word');
    expect(stderr).to.match(/teacher\s+Password: /).and.not.include('secret-word');
  });

  it('hands the token on to no process', () => {
    const script = `require('./harness/host/register.js');
      void require('./harness/cli/main.ts').main(['--version']);
      require('node:fs').writeSync(2, String(process.env.MOODLE_TOKEN));`;
    const {stderr} = spawnSync(process.execPath, ['-e', script],
      {env: {...process.env, MOODLE_TOKEN: TOKEN}, encoding: 'utf8'});
    expect(stderr).to.equal('undefined');
  });
});
