/**
 * The cards of runs in which no test has failed. Each gives one direction.
 *
 * Read next: ../tests-panel.ts, which chooses among them.
 */
import {makeTag, paragraph} from '../../../../tutor/player/page/elements';
import {sumPoints} from '../../../../feedback/progress/standing';
import {describeLoopSkips} from '../../../../feedback/progress/untested-words';
import type {TypeErrorLine} from '../../../../feedback/report/report-ending';
import type {NotWrittenYet} from '../../../../scenario/outcome';
import {counted} from '../../../../world/text-layout';
import type {TestVerdict} from '../../engine/messages';
import {describePoints, hasUntestedPoints} from '../steps/course-map';
import type {CourseState} from '../steps/course-map';
import {labelledText, labLink, placeButton, quotedCode} from './card';
import type {Card, CardActions} from './card';
import {prose, untranslated} from './prose';

const POINTS_ID = 'card-points';
const UNTESTED = 'Some tests have not run on this code yet, so that may change.';

export function noteCard(heading: string, text: string, ...buttons: readonly HTMLElement[]): Card {
  const body = [paragraph(...prose(text))];
  return {label: 'Result', tone: 'open', heading: [heading], body, buttons};
}

export function passedCard(
  tests: readonly TestVerdict[], course: CourseState, buttons: readonly HTMLElement[],
): Card {
  const passed = tests.filter(test => test.verdict === 'passed').length;
  const postponed = tests.filter(test => test.isPostponed);
  const body: HTMLElement[] = [];
  const earned = describeEarned(course);
  if (earned !== '') {
    const points = makeTag('span', {id: POINTS_ID}, earned);
    const isUngraded = tests.every(test => test.points === 0);
    body.push(paragraph(isUngraded ? 'Tests of this kind earn no points. ' : '', points));
  }
  if (postponed.length > 0) body.push(paragraph(describePostponed(postponed)));
  if (passed + postponed.length < tests.length) {
    const others = counted(tests.length - passed - postponed.length, 'other test');
    body.push(paragraph(`${others} cannot run in a browser, but will still count elsewhere.`));
  }
  return {
    body,
    buttons,
    label: 'Result',
    tone: 'passed',
    heading: [postponed.length > 0 ? describeSomePassed(passed) : describePassed(passed)],
  };
}

export function redrawPoints(course: CourseState): void {
  const points = document.getElementById(POINTS_ID);
  const text = describeEarned(course);
  if (points !== null && points.textContent !== text) points.textContent = text;
}

/** The text is empty if the open lab has no points. */
function describeEarned(course: CourseState): string {
  const {standings, current} = course;
  const standing = standings.find(({unit}) => unit.id === current.unit.id)!;
  if (standing.pointsMax === 0) return '';
  const total = sumPoints(standings);
  const sentences = [`You have ${describePoints([standing])} in lab ${standing.unit.id}.`];
  if (total !== standing.points) sentences.push(`In all labs, you have ${total}.`);
  const loopNotes = describeLoopSkips(standings);
  if (loopNotes.length === 0 && hasUntestedPoints(course)) sentences.push(UNTESTED);
  return [...sentences, ...loopNotes].join(' ');
}

export function describePostponed(tests: readonly TestVerdict[]): string {
  const labs = new Set(tests.map(test => test.neededLab));
  const [lab] = labs;
  const isOneLab = labs.size === 1 && lab !== undefined;
  const skipped = isOneLab ? `lab ${lab}, which the short way skips` : 'a skipped step';
  if (tests.length === 1) return `1 test needs ${skipped}. It is postponed, and earns no points.`;
  return `${tests.length} tests need ${skipped}. They are postponed, and earn no points.`;
}

function describeSomePassed(count: number): string {
  return count === 1 ? '1 test passes.' : `${count} tests pass.`;
}

function describePassed(count: number): string {
  if (count === 1) return 'The test passes.';
  if (count === 2) return 'Both tests pass.';
  return `All ${count} tests pass.`;
}

/** @param waiting has an item for each test that waits. The earliest lab's function is named. */
export function unwrittenCard(waiting: readonly NotWrittenYet[], actions: CardActions): Card {
  const {lab, functionName, file, line} = waiting.toSorted((a, b) => a.lab - b.lab)[0]!;
  // The skeleton marks tests that are still to be written with todo(lab, 'describe').
  const isTests = functionName === 'describe';
  const name = isTests ? 'your tests' : functionName;
  const owners = actions.progress.units.filter(unit =>
    unit.lab.number === lab && unit.files.some(own => file === `skeleton/${own}`));
  const [owner] = owners;
  if (owner !== undefined && !owners.includes(actions.unit)) {
    const text = `These tests need \`${name}\` from that lab, which is not written yet.`;
    return noteCard(`Lab ${owner.id} comes first.`, text, labLink(owner));
  }
  const text = `${counted(waiting.length, 'test')} to go. The tests run again as you type.`;
  const buttons =
    file === null ? [] : [placeButton({name, file, line: line ?? 1}, actions, 'primary')];
  const heading = isTests ? ['Your tests are'] : [untranslated(name), ' is'];
  return {...noteCard('', text, ...buttons), heading: [...heading, ' not written yet.']};
}

export function syntaxCard(error: TypeErrorLine, actions: CardActions): Card {
  const note = makeTag('p', {className: 'quiet'}, 'The tests will run when it is fixed.');
  return {...compilerCard('Syntax error', error, actions), details: [note]};
}

export function typeErrorCard(errors: readonly TypeErrorLine[], actions: CardActions): Card {
  const [first, ...others] = errors;
  return {
    ...compilerCard('Type error', first!, actions),
    label: counted(errors.length, 'type error'),
    details: others.map(error => typeErrorNote(error, actions)),
  };
}

export function typeErrorNote(error: TypeErrorLine, actions: CardActions): HTMLElement {
  const place = placeButton({...error, name: placeName(error)}, actions, 'link');
  const text = untranslated(`${error.text} ${error.hint ?? ''}`);
  return paragraph(makeTag('b', {}, 'Type error'), ' in ', place, ': ', text);
}

function compilerCard(label: string, error: TypeErrorLine, actions: CardActions): Card {
  const {file, line, text, hint, quote, more = []} = error;
  return {
    label,
    tone: 'open',
    heading: [`${label} in `, untranslated(placeName(error))],
    body: [
      untranslated([text, ...more].join('\n'), 'pre'), ...quotedCode(quote),
      ...labelledText('Hint', hint),
    ],
    buttons: [placeButton({name: `line ${line}`, file, line}, actions, 'primary')],
  };
}

function placeName({file, line}: TypeErrorLine): string {
  return `${file.split('/').at(-1)}:${line}`;
}
