/**
 * `flotilla bench explore`: how long it takes to try every schedule of a small cluster.
 *
 * Promises: the search is the same in every run; the bench fails if it does not see all states. The
 * last row is a search that does nothing to see fewer of them, as far as it gets.
 * Read next: scenario/reruns/explored-lab.ts.
 */
import {print} from '../../cli/leave';
import {InProcessHost} from '../../host/in-process-host';
import {Watchdog} from '../../host/limits/watchdog';
import {LabSearch} from '../../scenario/reruns/explored-lab';
import {findLab} from '../../scenario/labs';
import {findSubject} from '../../scenario/subject';
import {boundsInWords} from '../../feedback/report/explore-words';

const BOUNDS = [
  {elections: 2, commands: 1, crashes: 0},
  {elections: 2, commands: 2, crashes: 1},
] as const;
const SERVERS = 3;
const STATES_MOST = 10_000_000;
const UNREDUCED = {elections: 2, commands: 2, crashes: 0} as const;
const UNREDUCED_STATES = 3_000_000;

export async function benchExplore(): Promise<void> {
  print('', 'Every schedule of the reference, in CPU seconds');
  for (const bounds of BOUNDS) {
    const host = new InProcessHost({watchdog: Watchdog.start()});
    const before = process.cpuUsage();
    const search = new LabSearch({
      lab: findLab('election'), subject: findSubject('reference'), host, servers: SERVERS, bounds,
      statesMost: STATES_MOST,
    });
    const {end, states, transitions} = await search.run();
    const {user, system} = process.cpuUsage(before);
    await host.close();
    if (end !== 'exhausted') throw new Error(`the search ended before it had seen all: ${end}`);
    const seconds = (user + system) / 1e6;
    const rate = Math.round(transitions / seconds / 1_000);
    print(`  ${boundsInWords(search)}`,
      `    ${seconds.toFixed(1)} s, ${states} states, ${rate},000 steps looked at a second`);
  }
  await benchUnreduced();
}

async function benchUnreduced(): Promise<void> {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  const before = process.cpuUsage();
  const bytesBefore = process.memoryUsage().arrayBuffers;
  let bytes = 0;
  const search = new LabSearch({
    lab: findLab('election'), subject: findSubject('reference'), host, servers: SERVERS,
    bounds: UNREDUCED, statesMost: UNREDUCED_STATES, saturates: false,
    onProgress: () => {
      bytes = Math.max(bytes, process.memoryUsage().arrayBuffers - bytesBefore);
      return true;
    },
  });
  const {states} = await search.run();
  const {user, system} = process.cpuUsage(before);
  await host.close();
  const rate = Math.round(states / (user + system) * 1_000);
  print(`  ${boundsInWords(search)}, ` +
    'every sending a step of its own',
  `    ${rate},000 states a second, ${Math.round(bytes / states)} bytes of memory a state`);
}
