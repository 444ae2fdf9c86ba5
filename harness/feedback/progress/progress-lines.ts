/**
 * The text of `flotilla status`, and a run's lines about broken steps and about what comes next.
 *
 * Read next: finale-lines.ts; runner/progress-store.ts.
 */
import {paintFor, tidy} from '../report/look';
import type {Look} from '../report/look';
import {describeHomePoints} from '../../scenario/course/course';
import {testCommandHere} from '../../system/npm-test';
import {alignColumns, counted, wrap} from '../../world/text-layout';
import type {FinaleSetting} from './finale-lines';
import type {Next} from './next';
import {sumPoints} from './standing';
import type {BrokenStep, Standing, Tally} from './standing';
import {
  describeBrokenStep, describeFailure, describeStepsLeftOpen, listSteps, stepSuffix,
  wrapWithCommand,
} from './step-words';
import {NO_STEP, isFinale, isOptionalReading} from './units';
import {describeUntested} from './untested-words';
import {listStepsOnWay} from './way-progress';
import {isLabOnShortWay, isSkippedStep} from './ways';
import type {WayName} from './ways';

const WIDTH = 100;
/** So many other broken steps fit on one line. */
const OTHERS_MAX = 4;
const FINALE = 'The finale: write the whole server from an empty file, in your language.';

interface Route {
  readonly next: Next | undefined;
  readonly way: WayName;
  /** True if a watch runs the next step, so that the student needs no command. */
  readonly isWatched?: boolean;
}

/** Lists every unit. Those in progress, and the next one, also show their steps. */
export function overviewLines(
  all: readonly Standing[], look: Look, {next, way = 'full'}: Partial<Route> = {},
): readonly string[] {
  const core = all.filter(({unit}) => unit.kind !== 'elective');
  const electives = all.filter(({unit}) => unit.kind === 'elective');
  const finale = electives.filter(({unit}) => isFinale(unit));
  const optional = electives.filter(({unit}) => !isFinale(unit));
  const rowsOf = (standing: Standing): readonly string[] =>
    unitLines(standing, look, standing === next?.standing || unitState(standing) === 'begun');
  const later = core.filter(({unit}) =>
    way === 'short' && unit.kind === 'core' && !isLabOnShortWay(unit.lab.number));
  const lines = core.filter(standing => !later.includes(standing)).flatMap(rowsOf);
  if (later.length > 0) lines.push('', 'After the short way:', ...later.flatMap(rowsOf));
  const pointsMax = sumPoints(core.map(standing => ({points: standing.pointsMax})));
  const total = `${sumPoints(core)} of ${pointsMax} ${describeHomePoints()} in your last runs`;
  if (pointsMax > 0) lines.push(total, ...untestedLines(core, look));
  for (const [heading, group] of [['The finale:', finale], ['Optional:', optional]] as const) {
    if (group.length === 0) continue;
    lines.push('', heading, ...group.flatMap(rowsOf), ...untestedLines(group, look));
  }
  return lines;
}

function untestedLines(standings: readonly Standing[], look: Look): readonly string[] {
  const sentences = describeUntested(standings);
  return sentences.length === 0 ? [] : fitted([sentences.join(' ')], look);
}

function unitLines(standing: Standing, look: Look, hasSteps: boolean): readonly string[] {
  const {unit, points, pointsMax, changedFiles, postponedSteps, postponedTests} = standing;
  const state = unitState(standing);
  const score = pointsMax > 0 ? `${points} of ${pointsMax} points` : '';
  let row = `${unitWord(standing).padEnd(9)}${unit.heading.padEnd(26)}${score.padStart(20)}`;
  const notes = unit.due === undefined ? [] : [`due ${unit.due}`];
  if (notes[0] && row.length + notes[0].length + 2 <= WIDTH) row += `  ${notes.pop()}`;
  notes.push(...describeStepGain(standing));
  if (standing.isCapped) notes.push('capped, because this code can lose data');
  // The verdicts that a loop has left behind are old, although the student has edited nothing.
  const isLeftByLoop = standing.untested.skippedAfterLoop > 0 && standing.editedFiles.length === 0;
  if (changedFiles.length > 0 && !isLeftByLoop && (hasSteps || state === 'done')) {
    notes.push(`changed since tests ran: ${changedFiles.join(', ')}`);
  }
  if (!hasSteps && postponedSteps.length > 0 && isLabOnShortWay(unit.lab.number)) {
    notes.push(`${listSteps(postponedSteps.map(({number}) => number))} postponed.`);
  }
  if (postponedTests.length > 0) {
    const tests = counted(postponedTests.length, 'test');
    notes.push(`${tests} postponed until a skipped lab is written.`);
  }
  const steps = standing.steps.map(tally => stepRow(tally, standing));
  const below = [...hasSteps ? alignColumns(steps) : [], ...fitted(notes, look, WIDTH - 9)];
  const paint = paintFor(look);
  const colour = {done: paint.green, changed: paint.bold, begun: paint.bold, waiting: String};
  const heading = colour[unitWord(standing)](tidy(row.trimEnd(), look));
  return [heading, ...below.map(line => tidy(`         ${line}`, look))];
}

/** Every test run loads this file, and few of them need these words. */
function describeStepGain({unit, stepGain}: Standing): readonly string[] {
  if (stepGain === undefined) return [];
  const {stepGainInWords} =
    require('../../scenario/course/step-point-words') as
      typeof import('../../scenario/course/step-point-words');
  return [stepGainInWords(unit.lab.number, stepGain)];
}

function stepRow(tally: Standing['steps'][number], standing: Standing): string[] {
  const {step, total} = tally;
  const title = `${step.number}. ${step.title}`;
  const isUntouched = tally.state === 'waiting';
  if (standing.postponedSteps.includes(step) && isLabOnShortWay(standing.unit.lab.number)) {
    return ['postponed', title, isUntouched ? '' : describeCount(tally, 'passed')];
  }
  const word = stepWord(tally, standing.brokenSteps.find(({number}) => number === step.number));
  const verb = tally.isOutdated || word === 'changed' ? 'passed' : 'pass';
  return [
    total + step.greps.length > 0 ? word : '',
    title,
    total > 0 ? describeCount(tally, verb) : '',
  ];
}

/** Counts only the tests that have run, because the others may pass or fail. */
function describeCount({passed, total, unrun}: Tally, verb: string): string {
  if (unrun === total) return 'not run';
  return `${passed} of ${total - unrun} ${verb}${unrun > 0 ? `, ${unrun} not run` : ''}`;
}

/** A lab that lacks only postponed steps counts as done. */
function unitState(standing: Standing): Tally['state'] {
  const {state, postponedSteps, hasTypeErrors, brokenSteps} = standing;
  const onWay = listStepsOnWay(standing);
  if (postponedSteps.length === 0 || onWay.length === 0) return state;
  if (hasTypeErrors || brokenSteps.length > 0) return state;
  return onWay.every(tally => tally.state === 'done') ? 'done' : state;
}

function unitWord(standing: Standing): Tally['state'] | 'changed' {
  const {postponedSteps, steps} = standing;
  if (postponedSteps.length === 0) return stateWord(standing);
  const isOutdated = steps.some(tally => tally.isOutdated && !postponedSteps.includes(tally.step));
  return stateWord({...standing, state: unitState(standing), isOutdated});
}

/** Tests that failed on other code than today's do not make a step broken. */
function stepWord(tally: Tally, broken: BrokenStep | undefined): string {
  if (broken !== undefined) return broken.mayBeFixed ? 'changed' : 'broken';
  return tally.mayBeFixed ? 'changed' : stateWord(tally);
}

/** Tests that passed on other code than today's do not make anything done. */
function stateWord({state, isOutdated}: Tally): Tally['state'] | 'changed' {
  return state === 'done' && isOutdated ? 'changed' : state;
}

/** Tells of the first step that an edit has broken, and names the others. */
export function brokenStepLines(
  standings: readonly Standing[], look: Look, commandOptions: readonly string[],
): readonly string[] {
  const [first, ...later] =
    standings.flatMap(({unit, brokenSteps}) => brokenSteps.map(step => ({unit, step})));
  if (first === undefined) return [];
  const others = later.filter(other => !other.step.mayBeFixed);
  const {unit, step} = first;
  const headline = fitted([describeBrokenStep(unit, step)], look);
  const details = [describeFailure(step)];
  if (others.length > 0) {
    const places = others.map(other => `lab ${other.unit.id}${stepSuffix(other.step)}`);
    details.push(`Also broken: ${places.slice(0, OTHERS_MAX).join('; ')}` +
      `${places.length > OTHERS_MAX ? '; and more' : ''}.`);
  }
  const stepNumber = step.number === NO_STEP ? undefined : step.number;
  return [
    ...headline.map(line => paintFor(look).red(line)),
    ...fitted(details, look, WIDTH - 2).map(line => `  ${line}`),
    `  ${testCommandHere({words: [unit.word], step: stepNumber, options: commandOptions})}`,
  ];
}

/** Ends a green run and `status`: with the next thing to do, or with the end of the course. */
export function closingLines(
  all: readonly Standing[], look: Look, setting: FinaleSetting & Partial<Route>,
): readonly string[] {
  const hasPassedPart = all.some(({unit, state}) => isFinale(unit) && state === 'done');
  if (!hasPassedPart) return nextLines(all, look, setting);
  const {earlyClusterLines, congratulationLines, isFinaleDone} =
    require('./finale-lines') as typeof import('./finale-lines');
  const isFinished = setting.next === undefined && isFinaleDone(all);
  if (isFinished) return congratulationLines(all, look, setting);
  return [...earlyClusterLines(all, look, setting), ...nextLines(all, look, setting)];
}

/** Names the next thing to do. The command stands alone on the last line, except in a watch. */
export function nextLines(
  all: readonly Standing[], look: Look, setting: Partial<FinaleSetting & Route>,
): readonly string[] {
  const {next, way = 'full', subjectOptions = []} = setting;
  if (next === undefined) {
    const left = all.filter(({unit, state}) => unit.kind === 'elective' && state !== 'done');
    const names = [...new Set(left.map(({unit}) => unit.lab.name))].join(', ');
    const open = all.filter(({stepsLeftOpen}) => stepsLeftOpen.length > 0).flatMap(({unit}) => {
      const command = testCommandHere({words: [unit.word], options: subjectOptions});
      return wrapWithCommand(tidy(`${unit.heading} still has open steps`, look), command, WIDTH);
    });
    const finished = `You have finished the labs.${names && ` Still optional: ${names}.`}`;
    return [...fitted([finished], look), ...open];
  }
  const {standing: {unit, state}, step, commandOptions: options = []} = next;
  const paperSteps = wasPassedOver(next.standing, step) ? [] : next.paperSteps;
  const sentences = [`Next: ${placeOfNext({...next, step: paperSteps[0] ?? step})}`];
  if (paperSteps.length > 0) {
    const later = [...paperSteps.slice(1), step!].map(({number, title}) => `${number}: ${title}`);
    const remark = isOptionalReading(unit, paperSteps[0]!) ? 'It is optional' : 'It has no tests';
    sentences.push(`${remark}. Then comes step ${later.join(', and step ')}`);
  }
  const isLabUntouched = state === 'waiting' && unit.part === unit.lab.parts?.[0];
  if (isFinale(unit) && isLabUntouched) sentences.push(FINALE);
  sentences.push(setting.isWatched ? taskInWatch(next) : `${taskOf(next)}:`);
  // The reminder appears between two labs, and not after each step.
  const lastRunNumber = Math.max(...all.map(({order}) => order));
  const isNewUnit = next.standing.order < lastRunNumber || state === 'waiting';
  const isWithinFinale = all.some(other => isFinale(other.unit) && other.order === lastRunNumber);
  const reminds = isNewUnit && !isWithinFinale && way === 'full';
  const leftOpen = all.filter(({stepsLeftOpen}) => reminds && stepsLeftOpen.length > 0);
  sentences.unshift(...leftOpen.map(describeStepsLeftOpen));
  if (setting.isWatched) return fitted(sentences, look);
  const command = testCommandHere({words: [unit.word], step: step?.number, options});
  return [...fitted(sentences, look), `  ${paintFor(look).bold(command)}`];
}

export function placeOfNext({standing: {unit}, step}: Next): string {
  return step ? `${unit.heading}, step ${step.number}: ${step.title}` : unit.heading;
}

function taskInWatch({standing, step}: Next): string {
  const {unit, steps, hasTypeErrors, mayHaveFixedTypes} = standing;
  const {waitsFor} = steps.find(tally => tally.step === step) ?? standing;
  if (waitsFor?.file) {
    return `Read ${unit.page}, write ${waitsFor.functionName}() in ${waitsFor.file}, and save.`;
  }
  if (hasTypeErrors && !mayHaveFixedTypes) return 'Fix the type errors, and save.';
  return `Read ${unit.page}.`;
}

function taskOf({standing, step}: Next): string {
  const {unit, state, passed, total, postponedSteps, hasTypeErrors} = standing;
  const lacksNoStep = step === undefined && postponedSteps.length > 0;
  if (state === 'done' || (lacksNoStep && !hasTypeErrors)) {
    return 'Some tests passed before your last edit, so run them all again';
  }
  if (lacksNoStep || (total > 0 && passed === total)) {
    if (standing.mayHaveFixedTypes) return 'Your code has changed since its type check, so run';
    return 'Fix the type errors that this command shows';
  }
  const {failed, mayBeFixed, waitsFor} =
    standing.steps.find(tally => tally.step === step) ?? standing;
  if (mayBeFixed) return 'Your code has changed since its tests failed, so run them again';
  if (failed > 0) return 'This command explains what fails';
  if (wasPassedOver(standing, step)) return 'A later step passes, but this one has not run. Run';
  if (!waitsFor?.file) return `Read ${unit.page}, and run`;
  return `Read ${unit.page}, write ${waitsFor.functionName}() in ${waitsFor.file}, and run`;
}

/** Students often write a whole file, and then run only its last step. */
function wasPassedOver({unit, steps}: Standing, step: Next['step']): boolean {
  const [own, ...later] = steps.slice(steps.findIndex(tally => tally.step === step));
  if (step === undefined || own!.unrun < own!.total) return false;
  return !isSkippedStep(unit, step.number, 'short') && later.some(({state}) => state === 'done');
}

/**
 * Says how far a run has brought a unit.
 * @param askedStep the number of the step that ran, if only one did.
 */
export function standingLine(standing: Standing, askedStep?: number): string {
  const {unit, state, steps, changedFiles} = standing;
  if (state === 'waiting') return `${unit.heading}: its tests wait for your code.`;
  if (state === 'done' && changedFiles.length === 0) return `Done: ${unit.heading}`;
  const asked = steps.find(({step}) => step.number === askedStep);
  if (asked && stateWord(asked) !== 'done') return `Step ${askedStep} is not done yet.`;
  const done = steps.filter(tally => stateWord(tally) === 'done').map(({step}) => step.number);
  return done.length === 0 ? `Begun: ${unit.heading}` : `${listSteps(done)} done.`;
}

export function fitted(texts: readonly string[], look: Look, width = WIDTH): readonly string[] {
  return texts.flatMap(text => wrap(tidy(text, look), width));
}
