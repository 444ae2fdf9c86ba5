/**
 * Runs the Go labs' scenarios of labs 6 and 7 on a server that is seen from outside.
 *
 * Read next: ../6-timing/go-3a.ts, the first of them.
 */
import {protocol} from '../../harness/protocols/own-raft';
import type {OwnRaftOptions} from '../../harness/protocols/own-raft';
import {scenario} from '../../harness/scenario';
import type {ScenarioOptions} from '../../harness/scenario';

/** These scenarios also limit what a server costs. */
function costsOf(
  {name, snapshotEvery}: ScenarioOptions,
): Pick<ScenarioOptions & OwnRaftOptions, 'about' | 'limitsCosts'> {
  if (name === 'count' || name === 'rpc-bytes') return {about: ['few-messages']};
  return snapshotEvery === undefined ? {} : {limitsCosts: true};
}

/** A `scenario` that gives each of them these options. Their goals need a look inside a server. */
export function fromOutside(own: OwnRaftOptions & {readonly points: number}): typeof scenario {
  return (title, options, body) =>
    scenario(title, {...options, ...own, ...costsOf(options), mustReach: [], protocol}, body);
}
