/** A student in lab 12 stays there, and its last part leads to their real cluster. */
import {expect} from 'chai';
import {readKitFile} from '../../../../harness/parts/kit-files';
import type {FinaleSetting} from '../../../../harness/feedback/progress/finale-lines';
import {nextOf} from '../../../../harness/feedback/progress/next';
import {closingLines} from '../../../../harness/feedback/progress/progress-lines';
import type {TestRecord, UnitRecord} from '../../../../harness/feedback/progress/records';
import {standingOf} from '../../../../harness/feedback/progress/standing';
import {unitsOf} from '../../../../harness/feedback/progress/units';
import type {Unit} from '../../../../harness/feedback/progress/units';
import {PLAIN} from '../../../../harness/feedback/report/look';
import type {Course} from '../../../../harness/scenario/course/course';
import {warmUp} from '../../../../harness/scenario/labs';
import {shippedLabs} from '../../shipped-labs';

const CORE = '1 2 3 4 5 6 7a 7b 7c 7d';
const FINALE = '12a 12b 12c 12d 12e';
const CLUSTER = '\n  npx flotilla cluster --lab 12';

interface Copy extends Partial<FinaleSetting> {
  readonly labs?: readonly number[];
  readonly course?: Course;
}

/** Makes one test for each step. Those of the failing step have passed before if it `broke`. */
function makeRecord(unit: Unit, order: number, failing?: {step: number; broke: boolean}) {
  const tests = unit.steps.filter(({greps}) => greps.length > 0).map(({number}): TestRecord => ({
    name: `step-${number}`,
    title: `direct tests of step ${number} `,
    points: 1,
    order,
    verdict: number === failing?.step ? 'failed' : 'passed',
  }));
  return {order, tests, passedSteps: failing?.broke ? [failing.step] : []};
}

/** In a history, '12a' passes, '1-6' fails in step 6, and '1!6' breaks there. '1+2' is one run. */
function textAfter(history: string, {labs, course, ...setting}: Copy = {}): string {
  const present = shippedLabs().filter(({number}) => labs?.includes(number) ?? true);
  const units = unitsOf([warmUp, ...present], readKitFile, course);
  const records = new Map<string, UnitRecord>();
  let files = {'raft.py': ''};
  for (const [position, event] of history.split(' ').entries()) {
    if (event === 'edit') {
      files = {'raft.py': String(position)};
      continue;
    }
    for (const run of event.split('+')) {
      const [id, step] = run.split(/[-!]/);
      const failing = {step: Number(step), broke: run.includes('!')};
      const record = makeRecord(units.find(unit => unit.id === id)!, position + 1, failing);
      records.set(id!, {...record, filesByOrder: {[record.order]: files}});
    }
  }
  const all = units.map(unit => standingOf(unit, records.get(unit.id), files));
  const defaults = {isInCourse: false, subjectOptions: [], finaleOptions: []};
  return closingLines(all, PLAIN, {...defaults, ...setting, next: nextOf(all)}).join('\n');
}

describe('the next step of a student in lab 12', () => {
  for (const [because, history, words] of [
    ['ignores a step that was left open in lab 1', '1-6 12a', '12b step 1'],
    ['ignores a core lab that is in progress', '3-4 12a 12b', '12c step 1'],
    ['ignores a core lab that has broken', '1!2 12a-3', '12a step 3'],
    ['returns to an earlier part that has broken', '12a!5 12b-2', '12a step 5'],
    ['returns to a part that was skipped', '1-6 12b 12c 12d 12e', '12a step 1'],
    ['runs a part again after an edit', '12a edit', '12a'],
  ] as const) {
    it(because, () => {
      const text = textAfter(history);
      expect(text).to.match(new RegExp(`^Next: Lab 12[^]*\n  npm test ${words}$`));
      expect(text).to.not.match(/Lab [1-7] |Congratulations|cluster/);
    });
  }

  it('comes with the cluster once, when parts a to d have passed', () => {
    expect(textAfter('12a 12b 12c 12d')).to.include(`${CLUSTER}\n\nNext: Lab 12e`);
    expect(textAfter('12a 12b 12d')).to.not.include('cluster');
    expect(textAfter('12a 12b 12c 12d 12e-2')).to.not.include('cluster');
  });
});

describe('the end of lab 12', () => {
  for (const [when, history, copy] of [
    ['after the core labs', `${CORE} ${FINALE}`, {}],
    ['after one run of all parts', `${CORE} ${FINALE.replaceAll(' ', '+')}`, {}],
    ['after a run together with another lab', `${CORE} 1+${FINALE.replaceAll(' ', '+')}`, {}],
    ['when another part is the last to pass', `${CORE} 12b 12c 12d 12e 12a`, {}],
    ['when a core lab is the last to pass', `${FINALE} ${CORE}`, {}],
    ['in a copy with no other lab', FINALE, {labs: [12]}],
  ] as const) {
    it(`finishes the course ${when}`, () => {
      const text = textAfter(history, copy);
      expect(text).to.match(/^Congratulations.*you have reached the end\.\n\nNow run/);
      expect(text.endsWith(CLUSTER)).to.equal(true);
    });
  }

  for (const [history, line] of [
    [`${CORE} 1-6`, 'Lab 1 is still open, if you want it: npm test log'],
    ['1 2-3 4', 'Labs 2, 3, 5, 6 and 7 are still open, if you want them: npm test net'],
    ['0', 'Labs 1 to 7 are still open'],
  ] as const) {
    it(`names the open labs in one line, after ${history}`, () => {
      const text = textAfter(`${history} ${FINALE}`);
      expect(text).to.include(`reached the end.\n${line}`).and.not.include('Next:');
    });
  }

  it('lets a student go back to an open lab', () => {
    expect(textAfter(`${FINALE} 1`)).to.match(/^Next: Lab 2 /);
  });

  it('asks for one more run if the parts passed on different code', () => {
    const text = textAfter('12a 12b edit 12c 12d 12e', {labs: [12]});
    expect(text).to.match(/^Congratulations.*\n.*once more: npm test 12\n/);
  });

  it('gives a long command its own line, so that it can be pasted', () => {
    const finaleOptions = ['--subject mine', '--program "java Raft"'];
    expect(textAfter('12a 12b edit 12c 12d 12e', {labs: [12], finaleOptions}))
      .to.include('once more:\n  npx flotilla test 12 --subject mine --program "java Raft"\n');
  });

  it('names the subject and the program in its commands', () => {
    const subjectOptions = ['--subject mine'];
    const finaleOptions = [...subjectOptions, '--program "java Raft"'];
    expect(textAfter(FINALE, {subjectOptions, finaleOptions}))
      .to.include('test log --subject mine\n')
      .and.include(`${CLUSTER} --subject mine --program "java Raft"`);
  });

  describe('in a course', () => {
    const course = {1: {points: 8, share: 1}, 2: {points: 0, share: 1}, 12: {points: 40, share: 1}};
    const copy = {labs: [1, 2, 12], course, isInCourse: true};

    it('does not finish it while a graded lab is open', () => {
      expect(textAfter(FINALE, copy))
        .to.include('Lab 1 is still open, and your course counts it')
        .and.not.match(/course is finished/i);
    });

    it('allows for later releases, and reminds of the submission', () => {
      expect(textAfter(`1 ${FINALE}`, copy))
        .to.match(/finished, unless more labs are handed out\.\n.*hand-in 12\n\n/);
    });

    it('asks for no submission if the lab is not graded', () => {
      const ungraded = {...copy, course: {...course, 12: {points: 0, share: 1}}};
      expect(textAfter(`1 ${FINALE}`, ungraded)).to.not.include('hand-in');
    });
  });
});
