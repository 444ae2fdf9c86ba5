/**
 * A student who makes mistakes in one step gets a short report, whose first name has a mistake.
 *
 * FULL_SIZE=1 runs the 100 drafts of docs/figures.md, and compares the figures with their
 * baselines. CONTRIBUTING.md lists the variables that choose other drafts or another checkout.
 * Read next: drafts-stages.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../../harness/host/folders.js';
import {root} from '../../../../harness/host/register.js';
import {itAtFullSize} from '../../full-size';
import {Baseline} from '../baselines/baseline';
import type {CaseResult, ResultsByCase} from '../baselines/baseline';
import {comparisonLines, countLines, figureLines, isFixFirstReliable} from './drafts-figures';
import {draftText, listMistakes} from './drafts-mistakes';
import {judgeAdvice, measureDrafts, measureNamedCode} from './drafts-run';
import type {DraftResult, Measurement} from './drafts-run';
import {sampleDrafts, spreadOverSteps} from './drafts-sample';
import type {Draft} from './drafts-sample';
import {STEPS, stageText} from './drafts-stages';

const LINES_MAX = 45;
const FIRST_NAME = new Baseline('The first name is right in a draft');
const FIX_FIRST = new Baseline('"Fix first" is right in a draft');
const {DRAFTS_SEED, DRAFTS_COUNT, DRAFTS_FIRST_STEP, DRAFTS_LAST_STEP, DRAFTS_CHECKOUT} =
  process.env;
const IS_USUAL_SAMPLE =
  (DRAFTS_SEED ?? DRAFTS_COUNT ?? DRAFTS_FIRST_STEP ?? DRAFTS_LAST_STEP) === undefined;
const HAS_BASELINES = IS_USUAL_SAMPLE && DRAFTS_CHECKOUT === undefined;
const OWN_FILE = path.join(buildFolder, 'drafts.json');
const OTHER_FILE = path.join(buildFolder, 'drafts-other.json');
const RIGHT: DraftResult = {
  name: 'a', step: '1.2', mistakes: [], hasFailed: true, exitCode: 1, seconds: 1, report: '',
  label: 'Fix first', isRight: true, mistakesInside: 1, linesNamed: 1,
};

function forgottenExtension(): Draft {
  const name = 'log.ts RaftLog.appendEntries: not extended';
  const mistakes = listMistakes('1.4').filter(mistake => mistake.name === name);
  expect(mistakes).to.have.length(1);
  return {step: '1.4', name, mistakes};
}

function readMeasurement(file: string): Measurement | undefined {
  if (!fs.existsSync(file)) return undefined;
  const measurement = JSON.parse(fs.readFileSync(file, 'utf8')) as Partial<Measurement>;
  return measurement.results === undefined ? undefined : measurement as Measurement;
}

/** The comparison uses the last measurement of the other side, if there is one. */
function saveAndPrint(measurement: Measurement): void {
  const isOwn = DRAFTS_CHECKOUT === undefined;
  fs.writeFileSync(isOwn ? OWN_FILE : OTHER_FILE, JSON.stringify(measurement, null, 2));
  const lines = [...figureLines(measurement)];
  const other = readMeasurement(isOwn ? OTHER_FILE : OWN_FILE);
  if (other !== undefined) lines.push(...comparisonLines(measurement, other));
  process.stdout.write(`${lines.join('\n')}\n`);
}

function resultsByCase(
  results: readonly DraftResult[], isCounted: (result: DraftResult) => boolean,
): ResultsByCase {
  const judge = (result: DraftResult): CaseResult => {
    if (!isCounted(result)) return 'uncounted';
    return result.isRight ? 'hit' : 'miss';
  };
  return Object.fromEntries(results.map(result => [result.name, judge(result)]));
}

describe('a draft of one step', () => {
  it('has the code of its step, and nothing of later steps', () => {
    const before = stageText('log.ts', '1.2');
    expect(before).to.include('todo(1, \'appendEntries\'').and.not.include('todo(1, \'append\'');
    expect(stageText('log.ts', '1.4')).to.not.include('todo(1').and.not.include('structuredClone');
    expect(stageText('log.ts', '1.5')).to.include('structuredClone').and.include('todo(7');
    expect(stageText('log.ts', '7b.2')).to.not.match(/todo|\/\/ (from|until)/);
  });

  it('is drawn equally often for each step with code', () => {
    const steps = spreadOverSteps(100, STEPS.at(-1)!);
    const shares = [...new Set(steps)].map(step => steps.filter(other => other === step).length);
    expect(shares).to.have.length(41);
    expect([...new Set(shares)]).to.have.members([2, 3]);
  });

  it('counts only a faulty function as the right name, but any named code as containing it', () => {
    const draft = forgottenExtension();
    const lines = draftText('log.ts', draft.step, draft.mistakes).split('\n');
    const place = (name: string) =>
      `${name} (mine/log.ts:${lines.findIndex(line => line.includes(` ${name}`)) + 1})`;
    const reports = [
      `Fix first: ${place('appendEntries')}.`,
      `Suspects:  ${place('termAt')}\n           ${place('appendEntries')}`,
      `Fix first: ${place('RaftLog')}.`,
      'Next:      fix problem 1.',
    ];
    expect(reports.map(report => judgeAdvice(report, draft))).to.deep.equal([
      {label: 'Fix first', isRight: true},
      {label: 'Suspects', isRight: false},
      {label: 'Fix first', isRight: false},
      {label: 'no name', isRight: false},
    ]);
    const named = reports.map(report => measureNamedCode(report, draft));
    const [ofOne, ofTwo, ofClass, ofNone] = named.map(({linesNamed}) => linesNamed);
    expect(named.map(({mistakesInside}) => mistakesInside)).to.deep.equal([1, 1, 1, 0]);
    expect(ofTwo).to.be.above(ofOne!).and.below(ofClass!);
    expect(ofNone).to.equal(0);
  });

  it('is left out of a comparison, and listed, if it fails in only one checkout', () => {
    const measured = (checkout: string, hasFailed: boolean): Measurement =>
      ({checkout, reportsByFailedStep: {}, results: [RIGHT, {...RIGHT, name: 'b', hasFailed}]});
    const [here, there] = comparisonLines(measured('new', true), measured('old', false))
      .join('\n').split('In old');
    expect(here).to.include('right in 1 of 1').and.include('Fails only in this checkout: b');
    expect(there).to.include('right in 1 of 1').and.not.include('Fails only');
  });

  it('may get a wrong "Fix first" once in twenty, whatever the suspects are', () => {
    const wrong: DraftResult = {...RIGHT, isRight: false};
    const others: DraftResult[] = [wrong, {...wrong, label: 'Suspects'}];
    expect(isFixFirstReliable([...Array<DraftResult>(19).fill(RIGHT), ...others])).to.equal(true);
    expect(isFixFirstReliable([...Array<DraftResult>(18).fill(RIGHT), ...others])).to.equal(false);
  });

  it('gets a report of one screen, which names the function that was not extended', async () => {
    const {results, reportsByFailedStep} = await measureDrafts([forgottenExtension()], root);
    const result = results[0]!;
    expect(reportsByFailedStep).to.deep.equal({});
    expect(result, result.report).to.include({hasFailed: true, isRight: true});
    expect(countLines(result), result.report).to.be.at.most(LINES_MAX);
    expect(result.secondsToExplanation).to.be.within(0, result.seconds);
  });

  if (HAS_BASELINES) {
    itAtFullSize('gets one screen in every step, and the right name as often as before', measure);
  } else {
    it('gets one screen in every step of the chosen sample', measure);
  }

  async function measure(): Promise<void> {
    const drafts = await sampleDrafts({
      seed: Number(DRAFTS_SEED ?? 1),
      count: Number(DRAFTS_COUNT ?? 100),
      firstStep: DRAFTS_FIRST_STEP,
      lastStep: DRAFTS_LAST_STEP ?? STEPS.at(-1)!,
      recordedNames: IS_USUAL_SAMPLE ? Object.keys(FIRST_NAME.recordedResults()) : [],
    });
    const measurement = await measureDrafts(drafts, path.resolve(DRAFTS_CHECKOUT ?? root));
    saveAndPrint(measurement);
    const {results, reportsByFailedStep} = measurement;
    const verdicts = !HAS_BASELINES ? [] : [
      FIRST_NAME.judge(resultsByCase(results, ({hasFailed}) => hasFailed)),
      FIX_FIRST.judge(resultsByCase(results, ({label}) => label === 'Fix first')),
    ];
    for (const {report} of verdicts) process.stdout.write(`${report}\n`);

    expect(Object.keys(reportsByFailedStep), 'steps that fail without a mistake').to.deep.equal([]);
    for (const {exitCode, label, report} of results) {
      expect(exitCode, report).to.be.oneOf([0, 1]);
      expect(label, report).to.not.equal('unreadable');
    }
    for (const {holds, report} of verdicts) expect(holds, report).to.equal(true);
    if (HAS_BASELINES) {
      expect(isFixFirstReliable(results), '"Fix first" is right 95 times in 100').to.equal(true);
    }
    if (DRAFTS_CHECKOUT !== undefined) return;
    const tooLong = results.filter(result => countLines(result) > LINES_MAX);
    expect(tooLong.map(({name}) => name), 'reports longer than a screen').to.deep.equal([]);
  }
});
