/**
 * Renames the entries under `students` in a policy, and joins those that get the same name.
 *
 * Promises: pure. If two joined entries have the same setting, the later one wins.
 * Read next: people/who-is-who.ts, which reports the setting that loses.
 */
import type {Policy, StudentPolicy} from '../../grade/model/policy';

export function withRenamedEntries(policy: Policy, rename: (name: string) => string): Policy {
  const students = new Map<string, StudentPolicy>();
  for (const [written, entry] of Object.entries(policy.students)) {
    const name = rename(written);
    const earlier = students.get(name);
    students.set(name, earlier === undefined ? entry : joinEntries(earlier, entry));
  }
  return {...policy, students: Object.fromEntries(students)};
}

function joinEntries(earlier: StudentPolicy, later: StudentPolicy): StudentPolicy {
  const excused = [...new Set([...earlier.excused ?? [], ...later.excused ?? []])];
  return {...earlier, ...later, excused, labs: {...earlier.labs, ...later.labs}};
}
