/**
 * Step points as the reports need them: their sentences, and their rows beside the tests.
 *
 * Promises: a row has whole cents, and the same number as its sentence unless the cap took some.
 * Read next: scenario/course/step-points.ts; formats/groups.ts, whose groups have the other points.
 */
import {stepGainInWords} from '../../scenario/course/step-point-words';
import {roundPoints} from '../../grade/model/grade';
import type {LabGrade} from '../../grade/model/grade';

/** A row's maximum is 0, because the tests' maxima already add up to the lab's. */
export interface StepRow {
  readonly lab: LabGrade;
  /** The letter of the lab's part, or '' if it has no parts. */
  readonly part: string;
  /** 'Lab 7b · step points'. */
  readonly name: string;
  /** These are the points that the cap leaves. */
  readonly points: number;
  readonly reason: string;
}

export function listStepSentences({lab, stepGains = []}: LabGrade): readonly string[] {
  return stepGains.map(gain => stepGainInWords(lab, gain));
}

/** A part has no row if the cap takes all its step points. */
export function listStepRows(lab: LabGrade): readonly StepRow[] {
  const rows = (lab.stepGains ?? []).map(gain => {
    const {part = ''} = gain;
    return {
      lab, part,
      name: `Lab ${lab.lab}${part} · step points`,
      points: roundPoints(gain.kept),
      reason: stepGainInWords(lab.lab, gain),
    };
  });
  return rows.filter(({points}) => points > 0);
}
