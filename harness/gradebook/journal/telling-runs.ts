/**
 * The class as the runs in a journal tell it: its members and the policy.
 *
 * Read next: points/class-grades.ts, which makes grades of it.
 */
import {definedFields} from '../../host/json';
import type {Member, RunLine} from './journal';

/** The fields of a run's line about its policy. */
export type PolicyLine = Pick<RunLine,
  'policy' | 'policyDigest' | 'policyFile' | 'policyAt' | 'formerRules' | 'needsTimes'>;

/** The newest last; lines without a time as they were read. */
export function inTime<Line extends Pick<RunLine, 'at'>>(lines: readonly Line[]): readonly Line[] {
  return lines.toSorted((a, b) => Number((a.at ?? '') > (b.at ?? '')) -
    Number((a.at ?? '') < (b.at ?? '')));
}

/**
 * The runs whose members are in the class. A run only ever adds members, except before schema 4:
 * of those runs only the newest of each lab count, so that old results keep their class.
 */
export function runsWithMembers(all: readonly RunLine[]): readonly RunLine[] {
  const old = new Set(newestOfEachLab(all.filter(({schema}) => schema < 4)));
  const classLists = new Set(classListsIn(all));
  return inTime(all).filter(run =>
    (run.isClassList === true ? classLists.has(run) : run.schema >= 4 || old.has(run)));
}

/** All versions of a course's class list, the newest last. An assistant's do not replace them. */
export function classListsIn(runs: readonly RunLine[]): readonly RunLine[] {
  const all = inTime(runs.filter(({isClassList}) => isClassList === true));
  const own = all.filter(({mergedFrom}) => mergedFrom === undefined);
  return own.length > 0 ? own : all;
}

/** The newest run of each lab: one of each shard, and one of each folder that was merged. */
export function newestOfEachLab(all: readonly RunLine[]): readonly RunLine[] {
  const runs = inTime(all);
  const newest = new Map<string, RunLine>();
  for (const run of runs) {
    for (const lab of run.labs) newest.set(`${lab} ${run.shard?.index} ${run.mergedFrom}`, run);
  }
  const telling = new Set([...newest.values(), ...runs.slice(-1)]);
  return runs.filter(run => telling.has(run));
}

/** As one machine would have run them: everybody that any shard saw. */
export function wholeRuns(runs: readonly RunLine[], by?: PolicyLine): readonly RunLine[] {
  const whole = new Map<string, RunLine>();
  runs.forEach((run, n) => {
    const {shard, mergedFrom: _from, ...rest} = run;
    const key = shard === undefined ? `run ${n}` : `labs ${run.labs.join()} ${run.schema >= 4}`;
    const members = new Map<string, Member>();
    for (const member of [...whole.get(key)?.members ?? [], ...run.members]) {
      members.set(member.name, member);
    }
    // Taken out first, it stands where the newest of its shards does.
    whole.delete(key);
    whole.set(key, {...rest, members: [...members.values()], ...by});
  });
  return [...whole.values()];
}

/**
 * The policy that was given last for this folder of results. Another folder's policy, such as an
 * assistant's, does not come with its grades unless there is no other.
 */
export function policyThatStands(runs: readonly RunLine[]): PolicyLine | undefined {
  const given = runs.flatMap(run => {
    const at = run.policyAt ?? (run.mergedFrom === undefined ? run.at ?? '' : undefined);
    return at === undefined ? [] : [{...run, at}];
  });
  const newest = inTime(given).at(-1) ?? inTime(runs).at(-1);
  if (newest === undefined) return undefined;
  const {policy, policyDigest, policyFile, policyAt, formerRules} = newest;
  return {policy, policyDigest, ...definedFields({policyFile, policyAt, formerRules})};
}

/** True if two lines have the same settings, and the same version of the kit's rules. */
export function hasSamePolicy(one: PolicyLine, other: PolicyLine | undefined): boolean {
  return one.policyDigest === other?.policyDigest && one.formerRules === other.formerRules;
}
