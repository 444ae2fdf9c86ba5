/** Feedback explains the run that counts, and shows a loss of data by a run that risks one. */
import {expect} from 'chai';
import type {
  BrokenLabFound, LabFound, RunFound, ScenarioFound,
} from '../../../../harness/grade/model/found';
import type {Grade, StaffComment} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {gradeAlone} from '../../../../harness/gradebook/points/grade-alone';
import {findMistakes} from '../../../../harness/gradebook/points/own-mistakes';
import {answerMistakes} from '../../../../harness/gradebook/points/marks/staff-comments';
import {readExampleRuns} from '../../../../harness/gradebook/reports/example-runs';
import {revealed as forPlatform} from '../../../../harness/gradebook/reports/feedback';
import {gradescopeResults} from '../../../../harness/gradebook/reports/formats/gradescope/results';
import {resultJson} from '../../../../harness/gradebook/reports/formats/json-files';
import {htmlReport, studentPage} from '../../../../harness/gradebook/reports/html/html-report';
import {foundLab, foundLine} from '../grading/made-grades';

type Test = RunFound & Partial<ScenarioFound>;

const OWN_TERM = 'counts-its-own-term';
const BROAD = 'holds-what-it-must';
const PASSED: RunFound = {verdict: 'passed', seedsRun: 1, seedsPassed: 1};
const BROKEN_LOG = {lab: 1, files: ['log.ts'], test: {name: 'append', isHidden: false}};
const UNWRITTEN_NETWORK: BrokenLabFound =
  {...BROKEN_LOG, lab: 2, files: ['network.ts'], isUnwritten: true};
const TODAY = {brokenEarlier: [BROKEN_LOG]};
const UNSAFE = {broke: [OWN_TERM]};

function onStandIns(rule: string, more: Partial<RunFound> = {}): RunFound {
  return {verdict: 'failed', seedsRun: 1, seedsPassed: 0, cause: 'rule', rule, ...more};
}

function onOwn(rule: string, more: Partial<Test> = {}): Test {
  return {...onStandIns(rule), reason: `own ${rule}`, token: 'token', picture: '<svg/>', ...more};
}

function gradeOf(
  tests: readonly Test[], more: Partial<LabFound> = TODAY, policy: Policy = DEFAULT_POLICY,
): Grade {
  const {name} = readExampleRuns(4).find(({mistake}) => mistake === OWN_TERM)!;
  const scenarios = [...tests, {...PASSED, name}].map((test, n) => ({
    name: `t${n}`, title: `title ${n}`, section: '§5', group: 'g', isHidden: false, weight: 1,
    ...test,
  }));
  const weights = {public: scenarios.length, hidden: 1};
  const lab = foundLab(4, 0, {scenarios, weights, standIns: 'judged', ...more});
  const options = {policy, labs: []};
  return gradeAlone(foundLine('kim', [lab]).found, {name: 'kim', path: ''}, options);
}

function unwritten(place: string): Test {
  return {verdict: 'not written', seedsRun: 1, seedsPassed: 0, reason: `not written yet: ${place}`};
}

function headlineOf(grade: Grade): string {
  return gradescopeResults(forPlatform(grade)).output;
}

function mistakeIds(grade: Grade): readonly string[] {
  return findMistakes(grade.labs[0]!).map(({id}) => id);
}

function runForClass(grade: Grade): string {
  const files = htmlReport.write([grade], {kit: 'kit', policy: DEFAULT_POLICY, tell: () => {}});
  return String([...files].find(([name]) => name.endsWith('.run.html'))?.[1]);
}

describe('a lab on top of a broken one', () => {
  const cured = onOwn('log-matching', {stoodIn: PASSED});
  const masked = onOwn('log-matching', {stoodIn: onStandIns(OWN_TERM, UNSAFE)});

  it('has the mistakes of the run on stand-ins, also if that wins no points', () => {
    expect(mistakeIds(gradeOf([cured, masked]))).to.deep.equal([`4/${OWN_TERM}`]);
    expect(mistakeIds(gradeOf([masked]))).to.deep.equal([`4/${OWN_TERM}`]);
    expect(resultJson(gradeOf([masked]))).to.not.match(/log-matching|isRuleOnly|brokenEarlier/);
  });

  it('keeps its ids and its points if an earlier kit graded it, and names no lab', () => {
    const {rule: _rule, ...stoodIn} = masked.stoodIn!;
    const older = gradeOf([cured, {...masked, stoodIn}], {});
    expect(mistakeIds(older)).to.deep.equal(['4/log-matching']);
    expect(older.total).to.equal(gradeOf([cured, masked]).total);
    expect(studentPage(older, 'kit')).to.include('An earlier lab or part is still broken');
  });

  it('takes details from the student\'s own run only if that failed in the same way', () => {
    const stoodIn = onStandIns(OWN_TERM);
    const {labs: [lab]} = gradeOf([
      onOwn(OWN_TERM, {stoodIn}),
      onOwn(OWN_TERM, {stoodIn, seedFailed: 7}),
      onOwn(OWN_TERM, {stoodIn, reason: 'It threw at skeleton/log.ts:3'}),
    ]);
    expect(lab!.scenarios.filter(({token}) => token !== undefined).map(({name}) => name))
      .to.deep.equal(['t0']);
  });

  it('names the lab to repair if a test fails only on stand-ins, whichever run counts', () => {
    const revealed = {...PASSED, stoodIn: onStandIns(OWN_TERM)};
    const grades = [gradeOf([cured, cured, revealed]), gradeOf([masked, revealed])];
    expect(grades.map(({labs}) => labs[0]!.counted)).to.deep.equal(['stand-ins', 'own']);
    for (const grade of grades) {
      expect(studentPage(grade, 'kit')).to.include('One test passes on your own files')
        .and.include('Repair lab 1 first');
      expect(resultJson(grade)).to.not.include('isMasked');
    }
  });

  it('does not tell on Gradescope that a test which is held back fails on stand-ins', () => {
    const tests = [cured, {...PASSED, stoodIn: onStandIns(OWN_TERM)}];
    const scenarios = {'4-t1': 'after_published'} as const;
    const policy = {...DEFAULT_POLICY, visibility: {...DEFAULT_POLICY.visibility, scenarios}};
    expect(gradescopeResults(forPlatform(gradeOf(tests))).output).to.include('One test passes');
    expect(gradescopeResults(forPlatform(gradeOf(tests, TODAY, policy))).output)
      .to.include('Lab 1 is still broken').and.not.include('One test passes');
  });

  it('keeps its own run if the stand-ins change nothing', () => {
    const tests = [{...PASSED, stoodIn: PASSED}, onOwn(OWN_TERM, {stoodIn: onStandIns(OWN_TERM)})];
    expect(gradeOf(tests).labs[0]!.counted).to.equal('own');
  });

  it('does not name a broad rule by the earlier bug\'s form', () => {
    const ofLog = [PASSED, onStandIns(BROAD)].map(stoodIn => onOwn(BROAD, {form: 'log', stoodIn}));
    const ofCommit = onOwn(BROAD, {form: 'commitIndex', stoodIn: onStandIns(BROAD)});
    expect(mistakeIds(gradeOf(ofLog))).to.deep.equal([`4/${BROAD}`]);
    expect(mistakeIds(gradeOf([...ofLog, ofCommit]))).to.deep.equal([`4/${BROAD}/commitIndex`]);
  });

  it('drops a suspect that was found for the earlier bug\'s failure', () => {
    const fixFirst = {place: 'innocent (skeleton/replication.ts:3)', scenarios: ['t1']};
    expect(gradeOf([cured, masked], {...TODAY, fixFirst}).labs[0]).to.not.have.property('fixFirst');
  });

  it('names only the parts before one that ran again', () => {
    const brokenEarlier = ['a', 'b'].map(part => ({...BROKEN_LOG, lab: 4, part}));
    expect(studentPage(gradeOf([{...masked, part: 'b'}], {brokenEarlier}), 'kit'))
      .to.include('Lab 4a is still broken');
  });

  it('says that only the parts after a broken one have their points from stand-ins', () => {
    const tests = [{...onOwn(BROAD), part: 'a'}, {...cured, part: 'b'}];
    const ownPart = {...BROKEN_LOG, lab: 4, part: 'a'};
    expect(studentPage(gradeOf(tests, {brokenEarlier: [ownPart]}), 'kit'))
      .to.include('The points of lab 4b come from');
    expect(studentPage(gradeOf(tests, {brokenEarlier: [BROKEN_LOG, ownPart]}), 'kit'))
      .to.include('The points of lab 4 come from');
  });

  it('names a broken lab without a rerun, unless the test\'s functions are not written', () => {
    const page = (test: Test): string => studentPage(gradeOf([test]), 'kit');
    expect(page(onOwn(BROAD))).to.include('Lab 1 is still broken');
    const stoodIn = {...PASSED, verdict: 'not written'} as const;
    expect(page(onOwn(BROAD, {stoodIn}))).to.not.include('is still broken');
  });

  it('does not call a lab broken whose file was not handed in', () => {
    const missingLog = {...BROKEN_LOG, missingFiles: ['log.ts']};
    const page = (test: Test, ...others: BrokenLabFound[]): string =>
      studentPage(gradeOf([test], {brokenEarlier: [missingLog, ...others]}), 'kit');
    expect(page(onOwn(BROAD))).to.not.match(/still broken|do not include/);
    expect(page(cured)).to.include('graded for lab 4 do not include log.ts.')
      .and.include('The points of lab 4 come from').and.not.match(/still broken|earlier mistake/);
    expect(page(cured, {...BROKEN_LOG, lab: 3, files: ['replication.ts']}))
      .to.include('Lab 3 is still broken').and.include('do not include log.ts.');
  });

  it('advises a repair only if that changes a verdict which the student may see', () => {
    const same = onOwn(OWN_TERM, {stoodIn: onStandIns(OWN_TERM)});
    const scenarios = {'4-t1': 'after_published'} as const;
    const policy = {...DEFAULT_POLICY, visibility: {...DEFAULT_POLICY.visibility, scenarios}};
    expect(headlineOf(gradeOf([same, cured]))).to.include('Fix the earlier mistake first');
    for (const grade of [gradeOf([same]), gradeOf([same, cured], TODAY, policy)]) {
      expect(headlineOf(grade)).to.include('Lab 1 is still broken').and.not.include('Fix the');
    }
  });

  it('does not send a student to a broken lab for a test that needs an unwritten one', () => {
    const waiting = {...unwritten('send() (skeleton/network.ts:9)'), stoodIn: PASSED};
    expect(headlineOf(gradeOf([waiting], {brokenEarlier: [BROKEN_LOG, UNWRITTEN_NETWORK]})))
      .to.include('Lab 1 is still broken').and.include('Lab 2 is not finished')
      .and.not.include('Fix the');
    expect(headlineOf(gradeOf([cured], {brokenEarlier: [BROKEN_LOG, UNWRITTEN_NETWORK]})))
      .to.include('Fix the earlier mistake first').and.not.include('Lab 2');
  });

  it('blames a crash on the broken lab, although an unwritten part shares its file', () => {
    const sharing = {...UNWRITTEN_NETWORK, files: ['network.ts', 'log.ts']};
    const crash = {...cured, reason: 'termAt (skeleton/log.ts:9) threw a TypeError'};
    expect(headlineOf(gradeOf([crash], {brokenEarlier: [BROKEN_LOG, sharing]})))
      .to.include('Fix the earlier mistake first').and.not.include('not finished');
  });

  it('names its own unwritten function, although the run on stand-ins counts', () => {
    const stoodIn = {...PASSED, verdict: 'not written', reason: 'not written yet (§5)'} as const;
    const places = ['takeCommitted() (skeleton/commit.ts:9)', 'append() (skeleton/log.ts:9)'];
    const waiting = places.map(place => ({...unwritten(place), stoodIn}));
    expect(headlineOf(gradeOf([cured, ...waiting])))
      .to.include(`Lab 4 needs code that is not written yet: ${places[0]}.`);
  });

  it('does not list a section of the paper as an unwritten function', () => {
    const waiting = ['§5.3', 'Figure 2'].map(section => onOwn(BROAD, {
      stoodIn: {...PASSED, verdict: 'not written', reason: `not written yet (${section})`},
    }));
    expect(studentPage(gradeOf([cured, ...waiting]), 'kit'))
      .to.include('2 tests need a function of this lab that is not written yet.')
      .and.match(/Once the earlier labs pass, <code>npm test \S+<\/code> names it\./);
  });

  it('takes only the name of an unwritten function from the student\'s own run', () => {
    const stoodIn = {...PASSED, verdict: 'not written', reason: 'not written yet (§5)'} as const;
    const waiting = {...unwritten('takeCommitted() (skeleton/commit.ts:9)'), ...UNSAFE, stoodIn};
    const [lab] = gradeOf([cured, cured, cured, waiting]).labs;
    expect(lab).to.include({counted: 'stand-ins'}).and.not.have.property('safetyBroken');
  });

  it('does not give away the failure of a test that the policy hides', () => {
    const visibility = {...DEFAULT_POLICY.visibility, scenarios: {'1-append': 'hidden'}} as const;
    const policy = {...DEFAULT_POLICY, visibility};
    expect(studentPage(gradeOf([cured]), 'kit')).to.include('Lab 1 is still broken');
    expect(studentPage(gradeOf([cured], TODAY, policy), 'kit')).to.not.include('still broken');
  });
});

describe('a comment on one field of a broad rule', () => {
  const ON_FIELD = {lab: 4, mistake: `4/${BROAD}/commitIndex`, text: 'Count the leader too.'};
  const masked = onOwn('log-matching', {stoodIn: onStandIns(BROAD)});

  function pageWith(test: Test, ...written: readonly StaffComment[]): string {
    const grade = gradeOf([test]);
    const comments = answerMistakes(grade.labs[0]!, written);
    return studentPage({...grade, comments}, 'kit');
  }

  it('reaches a student whose field is unknown, and says that it may not apply', () => {
    const [aboveCard, card] = pageWith(masked, ON_FIELD).split('<details class="card"');
    expect(card).to.include(ON_FIELD.text).and.include('may not apply');
    expect(aboveCard).to.not.include(ON_FIELD.text);
  });

  it('gives way to a comment on the rule without a field', () => {
    expect(pageWith(masked, ON_FIELD, {lab: 4, mistake: `4/${BROAD}`, text: 'Come and see me.'}))
      .to.include('Come and see me.').and.not.match(/Count the leader|may not apply/);
  });

  it('does not reach a student whose own run shows something else', () => {
    for (const form of ['lastApplied', '']) {
      expect(pageWith(onOwn(BROAD, {form}), ON_FIELD)).to.not.include(ON_FIELD.text);
    }
  });
});

describe('the run that shows a mistake which can lose data', () => {
  const harmless = onOwn(OWN_TERM, {form: 'stored on all', recording: 'HARMLESS'});
  const risky = onOwn(OWN_TERM, {...UNSAFE, recording: 'RISKYRUN'});

  function bothPages(...tests: readonly Test[]): readonly string[] {
    const grade = gradeOf(tests);
    return [studentPage(grade, 'kit'), runForClass(grade)];
  }

  it('is the student\'s own, if a public one puts data at risk', () => {
    for (const page of bothPages(harmless, risky)) {
      expect(page).to.include('RISKYRUN').and.not.match(/HARMLESS|from a mutant/);
    }
  });

  for (const [where, test] of Object.entries({
    'in a hidden test': {...risky, isHidden: true},
    'on stand-ins': onOwn('log-matching', {stoodIn: onStandIns(OWN_TERM, UNSAFE)}),
    'with less luck': onOwn(OWN_TERM, {...UNSAFE, isLucky: true, recording: 'HARMLESS'}),
    'on a later seed': {...harmless, ...UNSAFE},
  })) {
    it(`is a mutant's, and says so, if data is at risk only ${where}`, () => {
      for (const page of bothPages(harmless, test)) {
        expect(page).to.include('from a mutant').and.include('data-recording="eJ');
        expect(page).to.not.match(/HARMLESS|RISKYRUN|may pass these calls/);
      }
    });
  }

  it('is a mutant\'s script in lab 1, with the warning that her code may pass it', () => {
    const {name, mistake} = readExampleRuns(1)[0]!;
    const hidden = onOwn(mistake, {isHidden: true, broke: [mistake]});
    const grade = gradeOf([{...PASSED, name}, hidden], {lab: 1, name: 'log'});
    expect(studentPage(grade, 'kit'))
      .to.include('from a mutant').and.include('Your code may pass these calls');
  });

  it('is any public run, if no student and no mutant has a better one', () => {
    // Another seed of this test broke a rule that protects data.
    const stalled = onOwn(BROAD, {...UNSAFE, form: 'commitIndex', recording: 'STALLED'});
    for (const page of bothPages(stalled)) expect(page).to.include('STALLED');
  });

  it('is left out if the policy shows students only claims', () => {
    const policy: Policy = {...DEFAULT_POLICY, reveal: {...DEFAULT_POLICY.reveal, public: 'claim'}};
    expect(studentPage(gradeOf([risky], TODAY, policy), 'kit')).to.not.include('data-recording="');
  });
});
