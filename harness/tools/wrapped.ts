/**
 * `flotilla mutants --wrapped`: servers of labs 3 to 7b against lab 12, seen from outside.
 *
 * Promises: prints the share of harmful mutants that are caught. Exit 1 if it is clearly below its
 * baseline. With `--freedoms` it runs the correct variants instead, and exits 1 if one is refused.
 * Read next: tests/kit/mutants/wrapped/wrapped-run.ts.
 */
import {Baseline} from '../../tests/kit/mutants/baselines/baseline';
import type {CaseResult} from '../../tests/kit/mutants/baselines/baseline';
import {compileAll, layOver} from '../../tests/kit/mutants/lay-over';
import {
  WrappedRun, correctServers, harmfulMutants,
} from '../../tests/kit/mutants/wrapped/wrapped-run';
import {leave, print} from '../cli/leave';
import {InProcessHost} from '../host/in-process-host';
import {Watchdog} from '../host/limits/watchdog';
import {WrongUse} from '../system/wrong-use';

const BASELINE = new Baseline('Lab 12 catches a wrapped mutant');
const RESULTS_BY_VERDICT = {caught: 'hit', inside: 'uncounted', THROUGH: 'miss'} as const;

/** @param grep only servers with this text in their id run. */
export async function wrappedCommand(
  {freedoms, grep = ''}: {freedoms?: boolean | undefined; grep?: string | undefined},
): Promise<void> {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  const run = new WrappedRun(host);
  const isGood = await (freedoms === true ? runCorrect(run, grep) : runMutants(run, grep));
  await host.close();
  await leave(isGood ? 0 : 1);
}

async function runMutants(run: WrappedRun, grep: string): Promise<boolean> {
  const mutants = chosen(harmfulMutants(), grep);
  compileAll(mutants);
  const counts = {caught: 0, inside: 0, THROUGH: 0};
  const results: Record<string, CaseResult> = {};
  for (const mutant of mutants) {
    const found = await run.firstFailure(layOver(mutant));
    const verdict = found === undefined ? 'THROUGH' : found.isFromInside ? 'inside' : 'caught';
    counts[verdict]++;
    const name = `${mutant.lab}/${mutant.id}`;
    results[name] = RESULTS_BY_VERDICT[verdict];
    print(`${verdict.padEnd(8)} ${name.padEnd(44)} ` +
      `${found?.scenario ?? `${mutant.harms}: ${mutant.mistake}`}`);
  }
  const judged = counts.caught + counts.THROUGH;
  const share = judged === 0 ? 1 : counts.caught / judged;
  print(`${counts.caught} of ${judged} caught from outside: ${(100 * share).toFixed(1)} %. ` +
    `The given half stopped ${counts.inside} more, which do not count.`);
  const isSelection = grep !== '';
  const {holds, report} = BASELINE.judge(results, {isSelection});
  print(report);
  // `mutants --grep` only reports, in all its modes.
  return isSelection || holds;
}

async function runCorrect(run: WrappedRun, grep: string): Promise<boolean> {
  const servers = chosen(correctServers(), grep);
  let refused = 0;
  for (const {id, subject} of servers) {
    const found = await run.firstFailure(subject, {hasEmptyEntry: true});
    if (found !== undefined) refused++;
    print(found === undefined ? `passes   ${id}`
      : `REFUSED  ${id}\n         ${found.scenario}: ${found.claim}`);
  }
  print(`${servers.length - refused} of ${servers.length} correct servers get full points.`);
  return refused === 0;
}

/** @throws WrongUse */
function chosen<T extends {readonly id: string}>(all: readonly T[], grep: string): readonly T[] {
  const found = all.filter(({id}) => id.includes(grep));
  if (found.length === 0) throw new WrongUse(`no wrapped server has "${grep}" in its id`);
  return found;
}
