/**
 * What an instructor looks for in a class: who was late, refused, excused, or handed in nothing.
 *
 * Promises: pure; a submission may be in many states, each in a lab or as a whole. The same states
 * are listed on the class's page and filter its table.
 * Read next: class-filters.ts, who-is-where.ts.
 */
import {listUnloadedTests} from '../../../points/not-loaded';
import {describeRefusals, isKnownToHaveNothing, labState} from '../../lab-states';
import {unsafeLabs} from '../../remarks';
import type {Entry} from '../class-view';

/** As the address of a filtered page names them, and as people do. */
export const STATES = {
  look: 'needs a look',
  refused: 'refused',
  nothing: 'nothing handed in',
  missing: 'a lab not graded',
  excused: 'excused',
  held: 'held back',
  unsafe: 'safety broken',
  unloadable: 'does not load',
  late: 'late',
  again: 'handed in again',
} as const;

export type State = keyof typeof STATES;

/** Labs in which a submission is in a state; 'whole' where it is no matter of one lab. */
export function whereIn({grade, flags}: Entry, state: State): readonly number[] | 'whole' {
  const whole = (is: boolean): readonly number[] | 'whole' => (is ? 'whole' : []);
  switch (state) {
    case 'look': return whole(flags.length > 0);
    case 'refused':
      return grade.refusals?.map(({lab}) => lab) ?? whole(describeRefusals(grade).length > 0);
    case 'nothing': return whole(isKnownToHaveNothing(grade));
    case 'missing': return grade.notGraded?.filter(lab => labState(grade, lab) !== 'refused') ?? [];
    case 'excused': return grade.excused ?? [];
    case 'held': return whole(grade.held !== undefined);
    case 'unsafe': return unsafeLabs(grade);
    case 'unloadable': return grade.labs
      .filter(lab => listUnloadedTests(lab).length > 0)
      .map(({lab}) => lab);
    case 'late': return grade.late.map(({lab}) => lab);
    case 'again': return grade.labs.filter(({handIns = []}) => handIns.length > 1)
      .map(({lab}) => lab);
  }
}

/** 'look late:5 late:7 graded:1', as a filter reads them. */
export function stateMarks(entry: Entry): string {
  const states = (Object.keys(STATES) as State[]).flatMap(state => {
    const where = whereIn(entry, state);
    return where === 'whole' ? [state] : where.map(lab => `${state}:${lab}`);
  });
  return [...states, ...entry.grade.labs.map(({lab}) => `graded:${lab}`)].join(' ');
}
