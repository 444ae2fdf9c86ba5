/**
 * Adds a hint to a failure whose rule can break in many ways, if the run shows which way it was.
 *
 * Promises: without a symptom there is no hint, and no step is called the deciding one.
 * Read next: election-symptoms.ts, entry-symptoms.ts.
 */
import type {FailedRun} from '../../scenario/advice';
import type {FailureParts, RuleId} from '../../world/lab-failure';
import {withDecidingVotes} from './deciding-votes';
import {findElectionSymptom} from './election-symptoms';
import {EntrySymptoms, appliesDuring} from './entry-symptoms';
import {readHandledInputs, searchBack} from './handled-inputs';
import type {HandledInput, Symptom} from './handled-inputs';

type SymptomFinder = (
  inputs: readonly HandledInput[], servers: readonly string[], parts: FailureParts,
) => Symptom | undefined;

const FINDERS: {readonly [rule in RuleId]?: SymptomFinder} = {
  'one-leader': findElectionSymptom,
  'leader-has-a-majority-in-its-term': findElectionSymptom,
  'applies-what-reached-a-majority': findEarlyApply,
  'applies-what-a-majority-synced': findEarlyApply,
  'leader-has-what-was-applied': findLostEntry,
  'all-apply-the-same': findWrongApply,
  'restores-what-was-handed-over': findBadRestart,
};

export function withSeenHint(run: FailedRun): FailureParts {
  const parts = withDecidingVotes(run);
  const findSymptom = parts.rule && FINDERS[parts.rule];
  if (findSymptom === undefined) return parts;
  const symptom = findSymptom(readHandledInputs(run.steps), run.servers.map(({id}) => id), parts);
  if (symptom === undefined) return {...parts, stateSteps: []};
  return {...parts, hint: symptom.hint, stateSteps: symptom.inputs.map(({sequence}) => sequence)};
}

function findEarlyApply(
  inputs: readonly HandledInput[], servers: readonly string[], {rule, facts = []}: FailureParts,
): Symptom | undefined {
  const last = inputs.at(-1);
  const applied = appliesDuring(last).at(-1);
  if (last === undefined || applied === undefined) return undefined;
  const entry = new EntrySymptoms(inputs, servers, applied, last);
  // A fact without a time is about something that a server has not done.
  const behind = facts.filter(({atMs}) => atMs === undefined).map(({who}) => who);
  if (rule === 'applies-what-reached-a-majority') return entry.earlyCommit(behind);
  return entry.missingSync(behind) ?? entry.earlyCommit(behind);
}

function findWrongApply(
  inputs: readonly HandledInput[], servers: readonly string[], parts: FailureParts,
): Symptom | undefined {
  if (parts.form === 'skipped') {
    const badRestart = findBadRestart(inputs);
    if (badRestart !== undefined) return badRestart;
  }
  return findLostEntry(inputs, servers, parts);
}

function findLostEntry(
  inputs: readonly HandledInput[], servers: readonly string[], {logIndex, facts}: FailureParts,
): Symptom | undefined {
  for (const handled of inputs.filter(({atMs}) => atMs === facts?.[0]?.atMs)) {
    const applied = appliesDuring(handled).find(({index}) => index === logIndex);
    if (applied === undefined) continue;
    const entry = new EntrySymptoms(inputs, servers, applied, handled);
    // The symptoms follow an entry's life, because an early mistake also causes the later ones.
    return entry.earlyCommit() ??
      entry.commitOfEarlierTerm() ??
      entry.droppedEntry() ??
      entry.voteForLeaderWithoutEntry() ??
      entry.leftoverApplied();
  }
  return undefined;
}

/** The symptom is a crash during a save, after which the service is rebuilt wrongly. */
function findBadRestart(inputs: readonly HandledInput[]): Symptom | undefined {
  const last = inputs.at(-1);
  const boot = searchBack(last, handled => {
    if (handled.input.kind === 'boot') return true;
    // An earlier apply ends the search, because the service still worked after the restart.
    return handled !== last && appliesDuring(handled).length > 0;
  });
  if (boot?.input.kind !== 'boot') return undefined;
  const saving = boot.previous;
  if (saving?.endsInCrash !== true) return undefined;
  const lastKind = saving.effects.at(-1)?.kind;
  if (lastKind !== 'append' && lastKind !== 'sync' && lastKind !== 'rewrite') return undefined;
  return {
    hint: `${saving.server} crashed right after a write. Are the log and the snapshot saved in ` +
      'one step, and are both restored after a crash?',
    inputs: [saving],
  };
}
