/**
 * Chooses the hand-ins that count in a course where type errors cost points.
 *
 * The errors are those of the newest hand-in that counts. So each late hand-in is tried as that
 * newest one, and the best total wins. A further late hand-in only adds choices.
 * Read next: time/late-days.ts, which makes each choice; settle.ts.
 */
import {handedInMs} from '../journal/hand-in-order';
import type {HandedIn} from '../journal/hand-in-order';
import {roundPoints} from '../../grade/model/grade';
import type {Policy} from '../../grade/model/policy';
import {isHandInLate, lastPunctual} from './time/late-days';
import type {LateDays} from './time/late-days';

type Labs = readonly (readonly HandedIn[])[];

export interface ChargedChoice {
  readonly choice: LateDays;
  readonly typeErrors: readonly string[];
  readonly typePenalty: number;
  /** The hand-in that has these errors, if the choice has named one. */
  readonly source?: HandedIn | undefined;
}

interface Chooser {
  /** It has the student's own due dates. */
  readonly policy: Policy;
  /** @param earning is a late hand-in that must earn points in this choice. */
  choose(labs: Labs, earning?: HandedIn): LateDays;
  /** Returns the labs' points after lateness and adjustments. */
  pointsAfter(choice: LateDays): number;
}

export function chargesTypeErrors({typeErrors: {each, most}}: Policy): boolean {
  return each > 0 && most > 0;
}

export function chargeTypeErrors(
  choice: LateDays, typeErrors: readonly string[], policy: Policy,
): ChargedChoice {
  return {choice, typeErrors, typePenalty: typePenaltyFor(typeErrors, policy)};
}

export function typePenaltyFor(
  typeErrors: readonly string[], {typeErrors: {each, most}}: Policy,
): number {
  return roundPoints(Math.min(typeErrors.length * each, most));
}

export function chooseWithTypeErrors(labs: Labs, chooser: Chooser): ChargedChoice {
  const {choose, pointsAfter} = chooser;
  const total = ({choice, typePenalty}: ChargedChoice): number =>
    roundPoints(pointsAfter(choice) - typePenalty);
  const choices = listChoices(labs, chooser);
  const bestTotal = Math.max(...choices.map(total));
  const best = choices.filter(charged => total(charged) === bestTotal);
  const complete = best.find(({choice}) => choice.counted.length === labs.length);
  if (complete !== undefined) return complete;
  // The student would do best without a late lab. It counts, but its errors take only its gain.
  const choice = choose(labs);
  const typePenalty = roundPoints(pointsAfter(choice) - bestTotal);
  const richest = [...best, ...choices]
    .toSorted((a, b) => pointsAfter(b.choice) - pointsAfter(a.choice))[0]!;
  return {...richest, choice, typePenalty};
}

/** Lists a choice for each hand-in that may be the newest, without the labs that came after it. */
function listChoices(labs: Labs, {policy, choose}: Chooser): readonly ChargedChoice[] {
  const punctual = labs.flatMap(lab => lastPunctual(lab, policy) ?? []).sort(byArrival).at(-1);
  const isAfter = (handIn: HandedIn, other: HandedIn | undefined): boolean =>
    other === undefined || byArrival(handIn, other) > 0;
  const canEarn = (handIn: HandedIn): boolean => isHandInLate(handIn, policy) &&
    (choose([[handIn]]).late[0]?.points ?? 0) < handIn.grade.points;
  const late = labs.flat().filter(handIn => isAfter(handIn, punctual) && canEarn(handIn));
  return [punctual, ...late.sort(byArrival)].map(newest => {
    const allowed = labs.map(lab => {
      if (newest !== undefined && newest !== punctual && lab.includes(newest)) return [newest];
      return lab.filter(handIn => !isHandInLate(handIn, policy) || !isAfter(handIn, newest));
    });
    const choice = choose(allowed.filter(lab => lab.length > 0), newest);
    return {...chargeTypeErrors(choice, newest?.typeErrors ?? [], policy), source: newest};
  });
}

/** At equal times, the hand-in with fewer errors is the newer one. */
function byArrival(a: HandedIn, b: HandedIn): number {
  const arrivalMs = (handIn: HandedIn): number => handIn.repeatedMs ?? handedInMs(handIn);
  const errors = (handIn: HandedIn): number => handIn.typeErrors?.length ?? 0;
  return arrivalMs(a) - arrivalMs(b) || errors(b) - errors(a);
}
