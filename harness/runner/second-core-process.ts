/**
 * Runs the tests that it is sent and returns their results, until one does not pass.
 *
 * Read next: second-core.ts, the other side.
 */
import {InProcessHost} from '../host/in-process-host';
import {inlineLittle} from '../host/inline-little';
import {Watchdog} from '../host/limits/watchdog';
import {findLab} from '../scenario/labs';
import {registry} from '../scenario/registry';
import {resultOf} from '../scenario/results';
import type {SecondCoreOrder} from './second-core';

async function runUntilFailure({tests, ...options}: SecondCoreOrder): Promise<void> {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  for (const {lab, name} of tests) {
    const definition = registry.homeScenariosOf({lab: findLab(String(lab))})
      .find(test => test.name === name)!;
    const result = await resultOf(definition, {...options, host, explain: false});
    if (result.verdict !== 'passed') return;
    await new Promise(sent => process.send?.(result, sent));
  }
}

inlineLittle();
process.on('disconnect', () => process.exit(0));
process.once('message', (order: SecondCoreOrder) => {
  void runUntilFailure(order).finally(() => process.exit(0));
});
