/**
 * Which kit grades: a digest of all that a verdict may depend on.
 *
 * A version number is not enough: an instructor who mends a hidden test has the same kit by its
 * number, and wants everybody graded again.
 * Read next: ../verdicts/verdict-files.ts; class-grades.ts.
 */
import {digestKitFiles} from '../../parts/build';
import {owningElective, verdictFiles} from '../verdicts/verdict-files';

/** The name of a verdict covers these itself: its own tests, and the files that were handed in. */
const IN_VERDICT_NAME = /^(tests|skeleton|harness\/grade\/intake)\//;

export function kitDigest(): string {
  return digestKitFiles(verdictFiles()).slice(0, 12);
}

/** The kit's share in the name of each verdict. An elective's verdicts add its own files. */
export function verdictRoomsDigest(): string {
  const shared = verdictFiles()
    .filter(file => !IN_VERDICT_NAME.test(file) && owningElective(file) === undefined);
  return digestKitFiles([...shared, 'package.json', 'tsconfig.json']);
}
