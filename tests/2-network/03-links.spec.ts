/**
 * Tables of links: which a partition cuts, and when a cut stops a message.
 *
 * Paper: §2. `groups` are written with a bar between them: 'S1 S2 | S3'.
 */
import {lab, section, table} from '../../harness/scenario';
import type {Past, Scene} from '../../harness/scenario';
import type {Row} from '../../harness/scenario/language';
import {NetworkScript} from './network-script';
import {ASKED_TWICE, CUT, UNNAMED_IS_ALONE} from './rules';

interface PartitionCase extends Row {
  readonly groups: string;
  readonly reach: Readonly<Record<string, string>>;
  readonly before?: (network: NetworkScript) => void;
}

/** The network has been cut in every way, and healed. */
function cutAndHeal(network: NetworkScript): void {
  network.partition([['S1', 'S3'], ['S2']]);
  network.cutOff('S2');
  network.cutOneWay('S3', 'S1');
  network.send('S1', 'S2', 'lost');
  network.advance(0);
  network.heal();
  network.comeUp('S1');
}

function pastsBefore(row: PartitionCase): readonly Past<Scene, PartitionCase>[] {
  return [{
    told: 'links had been cut and healed, and S1 had restarted', row: {...row, before: cutAndHeal},
    // A network that cannot do this yet fails other tests.
    play: async scene => {
      const network = new NetworkScript(scene, {servers: 4});
      cutAndHeal(network);
      await network.expectReach({S1: all, S2: all, S3: all, S4: all}, CUT);
    },
  }];
}

const alone = {S1: 'S1', S2: 'S2', S3: 'S3', S4: 'S4'};
const all = 'S1 S2 S3 S4';
const partitions: readonly PartitionCase[] = [
  {groups: 'S1 S2 | S3 S4', reach: {S1: 'S1 S2', S2: 'S1 S2', S3: 'S3 S4', S4: 'S3 S4'},
    because: 'servers in the same group still reach each other'},
  {groups: 'S1 | S2 S3 S4', reach: {S1: 'S1', S2: 'S2 S3 S4', S3: 'S2 S3 S4', S4: 'S2 S3 S4'},
    because: 'a server that is alone in its group reaches only itself'},
  {groups: 'S2 S4', reach: {...alone, S2: 'S2 S4', S4: 'S2 S4'},
    because: 'a server that is in no group reaches only itself'},
  {groups: 'S1 S2 S3 S4', reach: {S1: all, S2: all, S3: all, S4: all},
    because: 'nothing is cut if all servers are in one group'},
  {groups: '', reach: alone, because: 'without groups, each server reaches only itself'},
];

interface CutCase extends Row {
  /** The link when the message is sent, in between, and when it is due. */
  readonly sent: 'whole' | 'cut';
  readonly between: 'whole' | 'cut';
  readonly due: 'whole' | 'cut';
  readonly arrives: boolean;
}

const cuts: readonly CutCase[] = [
  {sent: 'cut', between: 'cut', due: 'cut', arrives: false,
    because: 'the link is cut the whole time'},
  {sent: 'cut', between: 'cut', due: 'whole', arrives: false,
    because: 'the link is cut when the message is sent'},
  {sent: 'cut', between: 'whole', due: 'whole', arrives: false,
    because: 'the link heals right after the message is sent'},
  {sent: 'whole', between: 'cut', due: 'cut', arrives: false,
    because: 'the link is cut when the message is due'},
  {sent: 'cut', between: 'whole', due: 'cut', arrives: false,
    because: 'the link is cut at both moments, but works in between'},
  {sent: 'whole', between: 'cut', due: 'whole', arrives: true,
    because: 'a cut between these two moments does no harm'},
];

lab(2, 'network', () => {
  section('§2', 'partitions', () => {
    table('a partition cuts the links between groups', {
      points: 0.25, module: 'network', name: 'partition', pastsBefore,
    }, partitions, async (scene, {groups, reach, before}) => {
      const network = new NetworkScript(scene, {servers: 4});
      before?.(network);

      network.partition(groups === '' ? [] : groups.split(' | ').map(group => group.split(' ')));

      const named = groups.split(/[ |]+/).filter(Boolean).length;
      await network.expectReach(reach, named === 4 ? CUT : UNNAMED_IS_ALONE);
    });
  });

  section('§2', 'a message on a link that is cut and healed', () => {
    table('a message is dropped if its link is cut when it is sent or due', {
      points: 0.25, module: 'network', name: 'cut-when',
    }, cuts, async (scene, {sent, between, due, arrives}) => {
      const network = new NetworkScript(scene, {servers: 2});
      const makeLink = (state: 'whole' | 'cut'): void =>
        state === 'cut' ? network.cutOneWay('S1', 'S2') : network.heal();
      network.setDelay(20);

      makeLink(sent);
      network.send('S1', 'S2', 'a');
      network.advance(5);
      makeLink(between);
      network.advance(10);
      makeLink(due);
      network.advance(5);
      network.heal();
      network.advance(20);

      const messages = arrives ? ['a'] : [];
      await network.expectReceived('S2', {from: 'S1', messages}, ASKED_TWICE);
    });
  });
});
