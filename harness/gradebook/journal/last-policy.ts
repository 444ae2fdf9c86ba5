/**
 * The policy that results in a folder were settled by last: it stands until another one is named.
 *
 * Promises: results tell no secret. It is read again from the policy's own file, and taken only if
 * it is still the same; nobody is graded on other hidden seeds because an option was forgotten.
 * Read next: journal.ts; commands/grade-options.ts, which asks.
 */
import fs from 'node:fs';
import path from 'node:path';
import {withDefaultRules} from '../../scenario/course/default-rules';
import {allLabs} from '../../scenario/labs';
import {readPolicy, readRules} from '../inputs/policy-file';
import {stemOf} from '../../grade/intake/open-file-tree';
import type {ExtraKind} from '../../grade/model/extras';
import {DEFAULT_POLICY, digestOf, hasDigest, withoutSecret} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import {withRenamedEntries} from '../model/policy-entries';
import type {ActLine} from './acts';
import {isDefaultPolicy} from './graded-rules';
import {HandIns} from './hand-ins';
import {Journal, journalsIn, lockResults} from './journal';
import type {RunLine} from './journal';
import {readLines} from './journal-lines';
import {isSampleRun} from './sample-runs';
import {inTime, policyThatStands} from './telling-runs';
import type {PolicyLine} from './telling-runs';

/** A policy, and the file it was read from, if any. */
export interface PolicyFrom {
  readonly policy: Policy;
  readonly policyFile?: string;
}

/** One line. */
export class SecretUnknown extends Error {
  override readonly name = 'WrongUse';
}

export function policyLine({policy, policyFile}: PolicyFrom): PolicyLine {
  return {
    policy: withoutSecret(policy), policyDigest: digestOf(policy), needsTimes: true,
    ...policyFile === undefined ? {} : {policyFile: path.resolve(policyFile)},
  };
}

/** Nothing where no run has begun, or the last one had no policy. @throws SecretUnknown */
export function lastPolicyIn(folder: string): PolicyFrom | undefined {
  const last = lastLineIn(folder);
  if (last === undefined) return undefined;
  const {policyFile} = last;
  if (policyFile === undefined && isDefaultPolicy(last)) return undefined;
  return {policy: withItsSecret(last), ...policyFile === undefined ? {} : {policyFile}};
}

/**
 * Reads the file of the last policy again, so that an edit is never ignored. Returns undefined if
 * the file is gone or says the same.
 *
 * @throws PolicyMistakes, ListMistake
 */
export function editedPolicy(
  {policy, policyFile}: PolicyFrom, resultsFolder?: string,
): PolicyFrom | undefined {
  if (policyFile === undefined || !fs.existsSync(policyFile)) return undefined;
  const read = withDefaultRules(readPolicy(policyFile, allLabs()), policy);
  const edited = withRecordedNames(read, policy, resultsFolder);
  const isSame = hasDigest(withoutSecret(edited), digestOf(withoutSecret(policy)));
  return isSame ? undefined : {policy: edited, policyFile};
}

/**
 * Returns the policy that a merge must record, so that older kits refuse the results. There is none
 * for the defaults, which have no dates and no lists, or if the secret is lost.
 */
export function renewedPolicy(line: PolicyLine): PolicyFrom | undefined {
  if (line.formerRules === undefined) return undefined;
  if (line.policyDigest === digestOf(DEFAULT_POLICY)) return undefined;
  const policy = findWholePolicy(line);
  const {policyFile} = line;
  return policy && {policy, ...policyFile === undefined ? {} : {policyFile}};
}

/** A run records 'ada' for the policy's 'ada.zip', and that difference is no edit. */
function withRecordedNames(edited: Policy, recorded: Policy, folder: string | undefined): Policy {
  if (Object.keys(edited.students).every(name => name in recorded.students)) return edited;
  const gone = Object.keys(recorded.students).filter(name => !(name in edited.students));
  const known = readSubmissionNames(folder);
  const renamed = gone.filter(name => known.size === 0 || known.has(name));
  const partsOf = (name: string): readonly string[] => name.split(/[^\p{L}\p{N}]+/u);
  const recordedName = (file: string): string => {
    if (file in recorded.students || file.includes('@') || known.has(file)) return file;
    const stem = stemOf(file);
    if (known.has(stem)) return stem;
    return renamed.find(name => partsOf(name).every(part => partsOf(file).includes(part))) ?? file;
  };
  return withRenamedEntries(edited, recordedName);
}

function readSubmissionNames(folder: string | undefined): ReadonlySet<string> {
  const names = new Set<string>();
  if (folder === undefined || !fs.existsSync(folder)) return names;
  for (const file of journalsIn(folder)) {
    readLines(file, line => {
      if (line.kind === 'run') for (const {name} of line.members) names.add(name);
    });
  }
  return names;
}

/** Whether the results in a folder have points of this kind. */
export function hasCountedExtra(folder: string, kind: ExtraKind): boolean {
  return (lastLineIn(folder)?.policy[kind]?.lines ?? []).length > 0;
}

function lastLineIn(folder: string): PolicyLine | undefined {
  if (!fs.existsSync(folder) || !fs.statSync(folder).isDirectory()) return undefined;
  const handIns = new HandIns();
  for (const file of journalsIn(folder)) handIns.read(file);
  // The samples' own policy must not pass on to a real class.
  return policyThatStands(
    handIns.runs.filter(run => !isSampleRun(run) || run.policyFile !== undefined));
}

/** What an earlier merge into a folder was given, if that was after the newest run. */
export function policyMergedBy(
  folder: string, newest: RunLine | undefined,
): PolicyLine | undefined {
  if (!fs.existsSync(folder)) return undefined;
  const runs: RunLine[] = [];
  for (const file of journalsIn(folder)) {
    readLines(file, line => {
      if (line.kind === 'run') runs.push(line);
    });
  }
  const last = inTime(runs).findLast(({policyAt}) => policyAt !== undefined);
  if (last?.policyAt === undefined || last.policyAt <= (newest?.at ?? '')) return undefined;
  const {policy, policyDigest, policyFile, policyAt} = last;
  return {policy, policyDigest, policyAt, ...policyFile === undefined ? {} : {policyFile}};
}

/** Edits a recorded policy. Its digest follows, because that is how the secret is recognised. */
export function withPolicyEdit(
  line: PolicyLine, edit: (policy: Policy) => Policy,
): Pick<PolicyLine, 'policy' | 'policyDigest'> {
  const policy = edit(line.policy);
  const whole = digestOf(policy) === digestOf(line.policy) ? undefined : findWholePolicy(line);
  return {policy, policyDigest: whole === undefined ? line.policyDigest : digestOf(edit(whole))};
}

function findWholePolicy({policy, policyDigest, policyFile}: PolicyLine): Policy | undefined {
  const secrets = [
    policy.hiddenSeeds.secret, DEFAULT_POLICY.hiddenSeeds.secret, ...secretIn(policyFile),
  ];
  return secrets.map(secret => ({...policy, hiddenSeeds: {...policy.hiddenSeeds, secret}}))
    .find(one => hasDigest(one, policyDigest));
}

function withItsSecret(line: PolicyLine): Policy {
  const whole = findWholePolicy(line);
  if (whole !== undefined) return whole;
  const {policyFile} = line;
  throw new SecretUnknown('the last run here used a policy with a secret. Results do not ' +
    `keep the secret${policyFile === undefined ? '' : `, and ${policyFile} no longer has it`}: ` +
    'name the policy with --policy');
}

function secretIn(file: string | undefined): readonly string[] {
  if (file === undefined) return [];
  try {
    return [readRules(file, allLabs()).hiddenSeeds.secret];
  } catch {
    return [];
  }
}

/**
 * Writes into journals that their results were settled by another policy, without a new run.
 *
 * @throws CannotWrite, FolderInUse, and then none of them has changed.
 */
export function settleBy(files: readonly string[], from: PolicyFrom, act?: ActLine): void {
  const unlocks: (() => void)[] = [];
  try {
    for (const file of files) unlocks.push(lockResults(file));
    const newest = files.flatMap(file => {
      const handIns = new HandIns();
      handIns.read(file);
      const run = inTime(handIns.runs).at(-1);
      return run === undefined ? [] : [{file, run}];
    });
    // The newest run stays the newest: it says who is in the class.
    newest.sort((a, b) => Number((a.run.at ?? '') > (b.run.at ?? '')) -
      Number((a.run.at ?? '') < (b.run.at ?? '')));
    const now = Date.now();
    newest.forEach(({file, run}, n) => {
      const journal = new Journal(file, act);
      const at = new Date(now + n).toISOString();
      try {
        const {act: _act, merge: _merge, formerRules: _rules, ...unstamped} = run;
        // Since schema 4 a run keeps its time, so that its roster outranks no later correction.
        const dated = run.schema >= 4 ? unstamped : {...unstamped, at};
        journal.append({...dated, ...policyLine(from), policyAt: at});
      } finally {
        journal.close();
      }
    });
  } finally {
    for (const unlock of unlocks) unlock();
  }
}
