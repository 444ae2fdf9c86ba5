/**
 * A grader of a test's own, to be killed in the middle: shuts in code that never ends.
 *
 * Says which place it has taken once the code runs.
 */
import {LEAVES_A_PROCESS, ShutIn, hostOf} from './shut-in';

/** No other test takes this place when it is free again. */
const SLOT = 170;

async function main(): Promise<void> {
  const atMost = Number(process.argv[2]) as 1 | 3;
  const shutIn = await ShutIn.start({} as Mocha.Context, {atMost, slot: SLOT});
  const stage = await shutIn.stageOf({'log.ts': ''});
  const host = hostOf(stage, `
    ${LEAVES_A_PROCESS}
    say(1);
    setTimeout(() => { for (;;); }, 10);`);
  await host.step([{box: 0, input: {kind: 'timer', nowMs: 0}}]);
  const {folder, group} = stage.equipment.place;
  process.stdout.write(`${JSON.stringify({folder, group})}\n`);
  // eslint-disable-next-line flotilla/no-race -- It only keeps the process alive.
  setInterval(() => undefined, 1_000_000);
}

void main();
