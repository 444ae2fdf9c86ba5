/** Runs tests on their first seeds, and digests each trace. Node.js and the worker both run it. */
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {hexDigest} from '../../../../../harness/host/surroundings';
import {scenariosOf} from '../../../../../harness/runner/own-scenarios';
import {findAllNamed} from '../../../../../harness/scenario/labs';
import {runSeed} from '../../../../../harness/scenario/run';
import type {Subject} from '../../../../../harness/scenario/subject';

export interface DigestOrder {
  readonly lab: string;
  readonly seedCount: number;
  readonly names?: readonly string[];
}

export interface RunDigest {
  readonly run: string;
  readonly verdict: string;
  readonly rule: string;
  readonly claim: string;
  readonly events: number;
  readonly bytes: number;
  readonly trace: string;
}

export async function digestRuns(order: DigestOrder, subject: Subject): Promise<RunDigest[]> {
  const host = new InProcessHost();
  const digests: RunDigest[] = [];
  for (const test of scenariosOf([], {named: findAllNamed([order.lab]), subject})) {
    if (test.options.needsNode || order.names?.includes(test.name) === false) continue;
    for (const seed of test.seeds.slice(0, order.seedCount)) {
      const {outcome, trace} = await runSeed(test, {subject, host, seed, wholeTrace: true});
      const {verdict, events, bytes, failure} = outcome;
      digests.push({
        run: `${test.name}, seed ${seed}`, verdict, events, bytes,
        rule: failure?.parts.rule ?? '',
        claim: failure?.parts.claim ?? '',
        trace: hexDigest('sha1', [JSON.stringify(trace.steps)]),
      });
      if (verdict !== 'passed') break;
    }
  }
  await host.close();
  return digests;
}
