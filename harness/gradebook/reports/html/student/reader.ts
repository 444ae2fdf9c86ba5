/**
 * The differences between the two versions of a student's page.
 *
 * Read next: student-page.ts.
 */
import type {LabGrade, ScenarioGrade} from '../../../../grade/model/grade';

export interface Reader {
  readonly isStaff: boolean;
  /** True if the page lacks some tests, so its total may not be the whole one. */
  readonly lacksTests?: boolean;
  /** The name in the headings. Only staff need to tell namesakes apart. */
  readonly studentName: string;
  /** Returns the command with which this reader sees a failure again, if there is one. */
  replayCommand(lab: LabGrade, test: ScenarioGrade): string | undefined;
}
