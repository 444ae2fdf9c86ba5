/**
 * Finds the total that a platform gets for an excused student. totals.csv has only the plain one.
 *
 * laws/any-cells.long.spec.ts checks the scaling against a model of its own.
 * Read next: laws/any-uploads.long.spec.ts; laws/any-clones.long.spec.ts.
 */
import {scaleTotal} from '../../../../harness/grade/model/score-sheet';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';

export interface TotalRequest {
  readonly course: string;
  /** This is the student's line in totals.csv. */
  readonly line: Readonly<Record<string, string>>;
  readonly isOnCanvas: boolean;
}

export function findPlatformTotal({course, line, isOnCanvas}: TotalRequest): string {
  const plain = line['total'] ?? '';
  if (line['note']?.includes('Excused') !== true) return plain;
  const {grades} = currentGrades(openCourse({course}));
  const scaled = scaleTotal(grades.find(({student}) => student?.email === line['student email'])!);
  if (scaled === 'excused') return isOnCanvas ? 'EX' : '';
  return plain === '' ? '' : String(scaled);
}

/** The process of kit-guest.ts calls this, because its clock decides which labs are overdue. */
export function run(_load: unknown, request: TotalRequest): Promise<string> {
  return Promise.resolve(findPlatformTotal(request));
}
