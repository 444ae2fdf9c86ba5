/**
 * Stops a run whose lists disagree about who handed in a submission.
 *
 * Promises: it only reads. A roster whose columns were sorted apart is the usual cause.
 * Read next: who-is-who.ts; register.ts.
 */
import {WrongUse} from '../../system/wrong-use';
import {counted} from '../../world/text-layout';
import type {Student} from '../points/grade';
import type {Submission} from '../grader/intake/submission';
import {haveNoNameInCommon, nameKey} from '../reports/formats/name-keys';
import {certainKeysOf} from './identity-keys';
import type {Member} from '../journal/journal';
import {studentLabel} from '../points/point-changes';
import {sharedAddressKeys} from './register';

/** @param what names the list in the message. @throws WrongUse */
export function refuseContradictions(
  submissions: readonly Submission[], listed: readonly Member[], what: string,
): void {
  const find = indexOf(listed);
  const shared = sharedAddressKeys(submissions.flatMap(({student}) => student ?? []));
  const wrong = submissions.flatMap(({name, student, students}) => {
    if (student === undefined || students !== undefined) return [];
    const keys = [...certainKeysOf(student), `submission ${name}`];
    const fits = keys.filter(key => !shared.includes(key)).flatMap(find);
    const called = student.name ?? '';
    if (fits.some(one => haveNoNameInCommon(one.name ?? '', called))) {
      fits.push(...find(`name ${nameKey(called)}`));
    }
    const labels = [...new Set(fits.map(one => studentLabel({student: one}, [])))];
    return labels.length < 2 ? [] : [`${name} is both ${labels.join(' and ')}`];
  });
  if (wrong.length === 0) return;
  throw new WrongUse(`${what} contradicts the roster or the download about ` +
    `${counted(wrong.length, 'submission')}: ${wrong[0]}. Correct one of the lists`);
}

/** A key finds a student only if nobody else in the list has it. */
function indexOf(listed: readonly Member[]): (key: string) => readonly Student[] {
  const byKey = new Map<string, Map<string, Student>>();
  for (const {name, student, students, handedInNothing} of listed) {
    if (student === undefined || students !== undefined) continue;
    const keys = [
      ...certainKeysOf(student), `name ${nameKey(student.name ?? '')}`,
      ...handedInNothing === true ? [] : [`submission ${name}`],
    ];
    for (const key of keys) {
      const known = byKey.get(key) ?? new Map<string, Student>();
      byKey.set(key, known.set(JSON.stringify(student), student));
    }
  }
  return key => (byKey.get(key)?.size === 1 ? [...byKey.get(key)!.values()] : []);
}

export function notesOnSharedAddresses(students: readonly Student[]): readonly string[] {
  return [...new Set(sharedAddressKeys(students))].map(key => 'Students with different ids have ' +
    `the e-mail ${key.slice('email '.length)}. They stay different students`);
}
