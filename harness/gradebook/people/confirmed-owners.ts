/**
 * Says whose an upload is, once staff have confirmed its match.
 *
 * Promises: the order of the acts does not matter. If two clones have confirmed different students,
 * the upload is nobody's.
 * Read next: sightings.ts, which asks; points/unsure-matches.ts, which offers the matches.
 */
import type {ActLine, ConfirmedUpload} from '../journal/acts';
import type {Student} from '../../grade/model/grade';
import type {IdHistory} from './id-history';
import type {Mention, Owners} from './sightings';

interface Link extends ConfirmedUpload {
  readonly students: readonly Student[];
}

export class ConfirmedOwners {
  private readonly linksByName: ReadonlyMap<string, readonly Link[]>;

  constructor(acts: readonly ActLine[], private readonly ids: IdHistory) {
    const links = acts.flatMap(act => (act.type === 'confirm' ? act.items : []))
      .flatMap(({upload, who}) =>
        (upload === undefined ? [] : {...upload, students: who.flatMap(one => one.student ?? [])}));
    this.linksByName = Map.groupBy(links, ({name}) => name);
  }

  ownersOf({submission, platformName}: Mention, lab: number | undefined): Owners | undefined {
    const [first, ...others] = (this.linksByName.get(submission) ?? [])
      .filter(({labs}) => lab !== undefined && labs.includes(lab))
      .filter(({numbers}) => !areOtherNumbers(numbers, platformName?.numbers));
    if (first === undefined) return undefined;
    const isAgreed = others.every(({students}) => students.length === first.students.length &&
      students.every(one => first.students.some(other => this.isSameStudent(one, other))));
    return isAgreed ? {students: first.students, confirmed: 'agreed'}
      : {students: [], confirmed: 'disputed'};
  }

  /** One clone's class list may know more of a student, so the surest common field decides. */
  private isSameStudent(...students: readonly [Student, Student]): boolean {
    const [one, other] = students.map(student => this.ids.withCurrentId(student));
    const field = (['id', 'moodleId', 'email', 'canvasId', 'name'] as const)
      .find(key => one![key] !== undefined && other![key] !== undefined);
    return field !== undefined && one![field]!.toLowerCase() === other![field]!.toLowerCase();
  }
}

/** Two students on Brightspace have the same submission's name while it lacks their numbers. */
export function areOtherNumbers(some?: readonly string[], others?: readonly string[]): boolean {
  return some !== undefined && others?.every(number => !some.includes(number)) === true;
}
