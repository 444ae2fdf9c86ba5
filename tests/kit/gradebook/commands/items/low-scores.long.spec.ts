/** Staff hear of a written lab that earns less than half, and its student does not. */
import {expect} from 'chai';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {gradeCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {statusLines} from '../../../../../harness/gradebook/commands/course/course-status';
import {undoInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {gradeClass} from '../../../../../harness/gradebook/grading/grade-class';
import type {Taken} from '../../../../../harness/grade/intake/submission';
import type {LabFound, ScenarioFound} from '../../../../../harness/grade/model/found';
import {MISSING_FILE, UNREADABLE} from '../../../../../harness/scenario/errors/fault-watch';
import {checksumOf} from '../../../../../harness/runner/submission/checksum';
import {foundLab, foundScenario} from '../../grading/made-grades';
import {fullStatusLines} from '../../trials/status-text';
import {fakePool, printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';
import {TrialSheet} from '../../trials/trial-sheet';

const RESULTS: Readonly<Record<string, Partial<ScenarioFound>>> = {
  '+': {verdict: 'passed'},
  '-': {verdict: 'failed', cause: 'rule', reason: 'It is stuck.'},
  't': {verdict: 'not written'},
  'm': {verdict: 'failed', cause: 'fault', rule: MISSING_FILE},
  '!': {verdict: 'failed', cause: 'fault', rule: UNREADABLE, reason: 'It has no end.'},
};
const SLIP = '+---------';

/** A submission has a sign for each test. Ten tests are a part, and have one step. */
function judge({texts, digest}: Taken, lab: number): LabFound {
  const signs = String([...texts.values()][0]).split(/\s/)[2]!;
  const isByPart = signs.length > 10;
  const scenarios = [...signs].map((sign, position) => foundScenario({
    name: `test-${position}`, weight: 1, step: 2, ...RESULTS[sign],
    ...isByPart && {part: position < 10 ? 'a' : 'b'},
  }));
  return foundLab(lab, 0, {
    pointsMost: signs.length, scenarios, checksum: checksumOf(digest), ...isByPart && {isByPart},
  });
}

describe('a written lab that earns less than half', () => {
  let trial: TrialCourse;
  let downloadCount = 0;
  const listItems = (): readonly string[] =>
    fullStatusLines(trial.open()).filter(line => line.includes('less than half'));
  const listNames = (): readonly string[] =>
    listItems().join().match(/s10\d(?=\): )/g) ?? [];
  const confirm = (): Promise<string> => printedBy(() =>
    confirmItems(trial.open(), [/.*course confirm (\w{6})/.exec(listItems()[0]!)![1]!]));
  const mark = async (id: string, cells: Record<string, string>): Promise<string> =>
    (await TrialSheet.write(trial, {}, 3)).set(id, cells).give();

  function grade(lab: number, signsById: Readonly<Record<string, string>>): Promise<string> {
    const download = `download-${downloadCount++}`;
    for (const [id, signs] of Object.entries(signsById)) {
      trial.handIn(`${download}/${id}`, 0, {version: `${signs} by ${id}`});
    }
    const pool = fakePool({}, (taken, labs) => ({labs: labs.map(one => judge(taken, one))}));
    const request = {
      labs: String(lab), download: trial.at(download), anyway: true,
      at: `2020-11-10 10:${10 + downloadCount}`,
    };
    return printedBy(() => gradeCourse(trial.open(), request, ({submissions, run}) =>
      gradeClass(submissions, {
        ...run, kitDigest: 'code 1',
        grader: {sandbox: {tier: 1, name: 'fake', isSecure: true}, pool},
      })));
  }

  beforeEach(() => {
    tickOnEachLook();
    trial = new TrialCourse({stepPoints: [3, 7]});
  });
  afterEach(() => {
    trial.remove();
    sinon.restore();
  });

  it('is listed if it compiles and meets no todo, and only for staff', async () => {
    trial.reports = ['html'];
    await grade(3, {
      s100: SLIP, s101: '+++++-----', s102: '+--------t', s103: '!!!!!!!!!!', s104: '++++------',
    });
    expect(listItems()).to.have.length(1);
    expect(listItems()[0]).to.include('(s100): 1 of 10 - Eve Stone (s104): 4 of 10 course');
    expect(statusLines(trial.open(), 'low-score').join()).to.include('rubric');
    expect(trial.read('results/report/lab-3.html')).to.include('earns less than half (2)');
    await confirm();
    expect(trial.read('results/report/lab-3.html')).to.not.include('less than half');
    expect(trial.read('results/feedback/s100.html')).to.not.match(/less than half|checked \w{6}/);
  });

  it('gives way to the item on code that does not load', async () => {
    await grade(3, {s101: 'mmmmmmmmmm'});
    expect(listItems()).to.deep.equal([]);
    expect(fullStatusLines(trial.open()).join()).to.include('does not load');
  });

  it('shares that item\'s line with a student who has it in another lab too', async () => {
    await grade(3, {s100: '!!!!!!!!!!', s101: '!!!!!!!!!!'});
    await grade(4, {s101: '!!!!!!!!!!'});
    const [ofLab3] = /^Lab 3:[^]*^Lab 4:/m.exec(statusLines(trial.open()).join('\n'))!;
    expect(ofLab3.match(/\[not-judged\]/g)).to.have.length(1);
    expect(ofLab3).to.match(/\[not-judged\].*\n.*\(s100\), .*\(s101\)\n/);
  });

  it('is listed apart if its upload lacks all files of a part', async () => {
    await grade(7, {s100: `${SLIP}++++++++++`, s101: '++++++++++mmmmmmmmmm'});
    expect(fullStatusLines(trial.open()).join()).not.to.include('does not load');
    const [slip, missing] = listItems();
    expect(slip).to.include('compile').and.not.include('s101');
    expect(missing).to.match(/s101\): 7b: 0 of 10, the submission lacks .*\.ts/)
      .and.not.include('compile');
  });

  it('has one item per lab with step points, names the part, and allows the upload', async () => {
    await grade(1, {s100: SLIP});
    await grade(3, {s100: SLIP});
    expect(await trial.confirmMissing()).to.match(/Upload \S*canvas\.csv/);
    await grade(7, {s100: `${SLIP}tttttttttt`, s101: `++++++++++${SLIP}`});
    expect(listItems()).to.have.length(2);
    expect(listItems()[0]).to.include('In lab 3');
    expect(listItems()[1]).to.include('(s100): 7a: 1 of 10 - Ben Moog (s101): 7b: 1 of 10');
  });

  it('leaves the list with a mark, but not with points for the whole class', async () => {
    await grade(3, {s100: SLIP, s101: SLIP});
    const student = trial.write('all.csv', 'id,points,reason\ns100,1,bonus\ns101,1,bonus\n');
    await printedBy(() => adjustPoints(trial.open(), {student, part: '3'}));
    expect(listNames()).to.deep.equal(['s100', 's101']);
    await mark('s100', {comment: 'One index is off.'});
    expect(listNames()).to.deep.equal(['s101']);
  });

  it('stays confirmed after marks and new weights, until a new submission comes', async () => {
    await grade(3, {s100: SLIP, s101: SLIP, s102: SLIP});
    await mark('s102', {adjustment: '5'});
    await confirm();
    expect(listItems()).to.deep.equal([]);
    await mark('s100', {adjustment: '6'});
    await mark('s102', {adjustment: ''});
    trial.edit({labs: {3: {points: 20}}});
    expect(listItems()).to.deep.equal([]);

    await grade(3, {s101: '++--------', s103: SLIP});
    expect(listNames()).to.deep.equal(['s101', 's103']);
  });

  it('stays confirmed if a marker overwrites or clears the comment, until an undo', async () => {
    await grade(3, {s100: SLIP, s101: SLIP});
    await confirm();
    await printedBy(() => undoInCourse(trial.open()));
    expect(listNames()).to.deep.equal(['s100', 's101']);

    await confirm();
    await mark('s100', {comment: 'One index is off.'});
    await mark('s100', {comment: ''});
    await mark('s101', {comment: ''});
    expect(listItems()).to.deep.equal([]);
  });
});
