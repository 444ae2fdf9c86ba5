/**
 * `firstCall`, which copies of released tests import. New tests use scenario/direct-tests.ts.
 *
 * Read next: guests/first-call-guest.ts, which makes the call.
 */
import {DIRECT_TEST} from '../scenario/direct-failures';
import {scenario} from '../scenario/language';
import {LabFailure} from '../world/lab-failure';

interface FirstCall {
  /** The file and the function: 'log.append'. */
  readonly calls: string;
  /** This begins the sentence of a failure. */
  readonly situation: string;
  readonly expected: Readonly<Record<string, string | number | null>>;
}

export function firstCall(title: string, {calls, situation, expected}: FirstCall): void {
  const method = calls.split('.').at(-1)!;
  const options = {name: `first-${method.toLowerCase()}`, points: 0, isUngraded: true};
  scenario(title, options, async ({world, addBox}) => {
    addBox('firstCall', 'S1', ['S1']);
    // A call named just 'append' or 'read' would be checked as a client's.
    const answer = world.call('S1', `${method}()`, [method]);
    await world.run(world.nowMs);
    if (answer.value === undefined) await world.run(1_000);
    const seen = JSON.parse(answer.value ?? '{}') as Record<string, string>;
    for (const [name, value] of Object.entries(expected)) {
      if (seen[name] === JSON.stringify(value)) continue;
      throw new LabFailure({
        kind: 'contract', rule: DIRECT_TEST, isDirect: true, functions: [calls], code: [],
        claim: `${situation}, ${name} must be ${JSON.stringify(value)}, but is ${seen[name]}.`,
      });
    }
  });
}
