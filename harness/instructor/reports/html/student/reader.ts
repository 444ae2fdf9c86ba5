/**
 * The differences between the two versions of a student's page.
 *
 * Read next: student-page.ts.
 */
import type {LabGrade, ScenarioGrade} from '../../../points/grade';

export interface Reader {
  readonly isStaff: boolean;
  /** Returns the command with which this reader sees a failure again, if there is one. */
  replayCommand(lab: LabGrade, test: ScenarioGrade): string | undefined;
}
