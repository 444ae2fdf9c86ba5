/**
 * Says what the journal knows of the work behind the cells of a Canvas gradebook.
 *
 * Read next: formats/canvas-doubts.ts, which warns of it.
 */
import type {Grade} from '../../../grade/model/grade';
import type {Person} from '../../people/register';
import type {ClassGrades} from '../../points/class-grades';
import {findOpen} from '../../points/confirmations';
import type {Confirmable, Doubt} from '../../points/confirmations';

/** Each function asks about all labs if it is given none. */
export interface CanvasWork {
  /** Lists the grades of each team. Without a course, they may share one. */
  listPartners(lab?: number): readonly (readonly Grade[])[];
  /** True if a download has had a copy of a team's upload for each member. */
  isGradedIndividually(lab?: number): boolean;
  isMarkedLate(grade: Grade, lab?: number): boolean;
  /** Returns undefined once staff have settled the doubt. @param about is whom it concerns. */
  findOpen(doubt: Doubt, about?: Grade): Confirmable | undefined;
}

export function findCanvasWork(classGrades: ClassGrades): CanvasWork {
  const {people, gradeOf, standingOf} = classGrades;
  const listTeams = (lab?: number): readonly (readonly Person[])[] => [
    ...people.teams.all.filter(team => includesLab([team.lab], lab)).map(({members}) => members),
    ...people.parts.filter(({handIn}) => includesLab(handIn.assignment, lab))
      .map(({owners}) => owners),
  ];
  return {
    listPartners: lab => listTeams(lab).filter(team => team.length > 1)
      .map(team => [...new Set(team.flatMap(person => gradeOf(person) ?? []))]),
    isGradedIndividually: lab => people.parts.some(({handIn: {assignment, stated}}) =>
      includesLab(assignment, lab) && stated.platformName?.isCopiedPerMember === true),
    isMarkedLate: (grade, lab) => standingOf(grade).handIns.some(({assignment, stated}) =>
      includesLab(assignment, lab) && stated.isMarkedLate === true),
    findOpen: (doubt, about) => findOpen(
      {...doubt, concerns: about ? [standingOf(about).person] : []}, classGrades, about && [about]),
  };
}

function includesLab(labs: readonly number[], lab: number | undefined): boolean {
  return lab === undefined || labs.includes(lab);
}
