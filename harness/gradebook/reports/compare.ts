/**
 * Two gradings of a class: who lost or won points, by lab, and why.
 *
 * Promises: only who changed is named; everybody is counted.
 * Read next: points/point-changes.ts, which compares.
 */
import {EXTRAS} from '../../grade/model/extras';
import {roundPoints} from '../../grade/model/grade';
import type {Grade} from '../../grade/model/grade';
import {waitsForSandbox} from '../../grade/model/sandbox-identity';
import type {ClassGrades} from '../points/class-grades';
import {findScaledMove, pairGrades, reasonsForChange, SCALED_TOTAL} from '../points/point-changes';
import {OVERRIDE, joinLines, listChanges} from './formats/line-words';
import {signed} from './remarks';

const WHYS_SHOWN = 6;

/** In the order in which they are counted up. */
const OUTCOMES = [
  'won points', 'lost points', 'changed otherwise', 'new', 'no longer there', 'not graded yet',
  'unchanged',
] as const;

interface Compared {
  readonly outcome: (typeof OUTCOMES)[number];
  readonly lines: readonly string[];
}

/** Lines of text: what differs between the gradings, then each submission that changed. */
export function compare(former: ClassGrades, latter: ClassGrades): readonly string[] {
  const members = new Set(latter.run.members.map(({name}) => name));
  const all = pairGrades(former, latter).map(({before, after}) =>
    compared(before, after, members.has(before?.submission ?? '')));
  const counts = OUTCOMES.flatMap(outcome => {
    const count = all.filter(one => one.outcome === outcome).length;
    return count === 0 ? [] : [`${count} ${outcome}`];
  });
  return [...settingsOf(former, latter), ...all.flatMap(({lines}) => lines), counts.join(', ')];
}

function compared(old: Grade | undefined, fresh: Grade | undefined, isMember: boolean): Compared {
  if (fresh === undefined) {
    return isMember || old === undefined ? {outcome: 'not graded yet', lines: []} : {
      outcome: 'no longer there', lines: [`${old.submission}  no longer there, was ${old.total}`],
    };
  }
  if (old === undefined) {
    return {outcome: 'new', lines: [`${fresh.submission}  new: ${fresh.total}`]};
  }
  const lines = changesOf(old, fresh);
  if (fresh.total !== old.total) {
    return {outcome: fresh.total > old.total ? 'won points' : 'lost points', lines};
  }
  return {outcome: lines.length > 0 ? 'changed otherwise' : 'unchanged', lines};
}

function settingsOf(before: ClassGrades, now: ClassGrades): readonly string[] {
  const [{run: former}, {run: latter}] = [before, now];
  const lines: string[] = [];
  if (former.kit !== latter.kit) lines.push(`The kit was ${former.kit} and is ${latter.kit}.`);
  else if (former.kitDigest !== latter.kitDigest) {
    lines.push(`The kit is ${latter.kit} as before, but its code or the tests have changed.`);
  }
  if (former.policyDigest !== latter.policyDigest) {
    lines.push(`The policy was ${former.policyDigest} and is ${latter.policyDigest}.`);
  }
  // Of the whole term: the last run may have been over one lab.
  const [were, are] = [before, now].map(({labs}) => labs.map(({lab}) => lab).join(', '));
  if (were !== are) lines.push(`The labs were ${were} and are ${are}.`);
  return lines;
}

/** Other files alone are no change: what they came to is. */
function changesOf(old: Grade, fresh: Grade): readonly string[] {
  const whys = [
    ...old.refused === fresh.refused ? [] : [
      fresh.refused === undefined ? 'no longer refused' : `now refused: ${fresh.refused}`,
    ],
    ...fresh.slips.filter(error => !old.slips.includes(error))
      .map(slip => (waitsForSandbox(slip) ? slip : `the grader itself failed: ${slip}`)),
    ...labChanges(old, fresh), ...settledChanges(old, fresh),
  ];
  if (old.total === fresh.total && whys.length === 0) return [];
  const change = signed(roundPoints(fresh.total - old.total));
  const files = old.digest === fresh.digest ? [] : ['the submission itself has changed'];
  return [
    `${fresh.submission}  ${old.total} -> ${fresh.total}  (${change})`,
    ...[...files, ...whys].map(why => `    ${why}`),
  ];
}

function labChanges(old: Grade, fresh: Grade): readonly string[] {
  const numbers = new Set([...old.labs, ...fresh.labs].map(({lab}) => lab));
  return [...numbers].sort((a, b) => a - b).flatMap(number => {
    const [was, is] = [old, fresh].map(({labs}) => labs.find(({lab}) => lab === number));
    const reasons = was && is ? reasonsForChange(was, is) : [];
    const whys = reasons.map(({text, failure}) => (failure ? `${text}  (${failure})` : text));
    const points = [was, is].map(lab =>
      (lab === undefined ? 'not graded' : `${lab.points}/${lab.pointsMost}`));
    if (points[0] === points[1] && reasons.every(({failure}) => failure === undefined)) return [];
    const more = whys.length - WHYS_SHOWN;
    return [
      `lab ${number}: ${points[0] === points[1] ? `${points[0]} as before` : points.join(' -> ')}`,
      ...whys.slice(0, WHYS_SHOWN).map(line => `  ${line}`),
      ...more > 0 ? [`  and ${more} more`] : [],
    ];
  });
}

function settledChanges(old: Grade, fresh: Grade): readonly string[] {
  const [before, after] = [old, fresh].map(grade => joinLines(listChanges(grade), 'name'));
  const lines: string[] = [];
  for (const name of new Set([...before!.keys(), ...after!.keys()])) {
    const [was, is] = [before, after].map(changes => signed(changes!.get(name) ?? 0));
    if (was !== is && name !== OVERRIDE) lines.push(`${name}: ${is}, was ${was}`);
  }
  for (const {kind} of EXTRAS) {
    const [was, is] = [old, fresh].map(grade => grade[kind]?.points ?? 0);
    if (was !== is) lines.push(`the ${kind} has ${is} points, was ${was}`);
  }
  if (old.override?.points !== fresh.override?.points) {
    lines.push(fresh.override === undefined ? 'no longer set by hand'
      : `set to ${fresh.override.points} by hand: ${fresh.override.why}`);
  }
  const scaled = findScaledMove({before: old, after: fresh});
  if (scaled !== undefined) {
    lines.push(`${SCALED_TOTAL}: ${scaled.before ?? 'none'} -> ${scaled.after ?? 'none'}`);
  }
  return lines;
}
