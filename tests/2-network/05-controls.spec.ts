/**
 * Tables of controls: at 0 and 1 they are exact, nonsense is refused, the debug log tells the rest.
 *
 * Paper: §2.
 */
import type {ScriptValue} from '../../harness/guests/scripted/script';
import type {NetworkEvent} from '../../harness/raft';
import {lab, section, table} from '../../harness/scenario';
import type {Row} from '../../harness/scenario/language';
import {EXACT, REFUSED, REFUSED_CHANGES_NOTHING, TELLS_THE_LOG} from './control-rules';
import {NetworkScript} from './network-script';

/** The least and the greatest that a random ever draws: at 0 and at 1 neither may matter. */
const EXTREMES = [0, 1 - 2 ** -32];

interface ExactCase extends Row {
  readonly set: (network: NetworkScript) => void;
  /** At which millisecond each copy of one message arrives. */
  readonly atMs: readonly number[];
}

const exact: readonly ExactCase[] = [
  {set: network => network.setLoss(0), atMs: [0], because: 'setLoss(0) loses nothing'},
  {set: network => network.setLoss(1), atMs: [], because: 'setLoss(1) loses everything'},
  {set: network => network.setDuplication(0), atMs: [0],
    because: 'setDuplication(0) duplicates nothing'},
  {set: network => network.setDuplication(1), atMs: [0, 0],
    because: 'setDuplication(1) delivers every message twice'},
  {set: network => network.setDelay(7), atMs: [7],
    because: 'the delay is 7ms if min and max are both 7'},
  {set: network => {
    network.setDelay(7);
    network.setReordering({reorderProbability: 0, delayMsMin: 5, delayMsMax: 5});
  }, atMs: [7], because: 'reorderProbability 0 holds nothing back'},
  {set: network => {
    network.setDelay(7);
    network.setReordering({reorderProbability: 1, delayMsMin: 5, delayMsMax: 5});
  }, atMs: [12], because: 'reorderProbability 1 adds an extra delay to every message'},
];

interface RefusalCase extends Row {
  readonly call: readonly [method: string, ...values: readonly ScriptValue[]];
}

const NaN_: ScriptValue = {$special: 'NaN'};
const refusals: readonly RefusalCase[] = [
  {call: ['createEndpoint', 'S9'], because: 'createEndpoint gets an unknown server'},
  {call: ['send', 'S9', 'a'], because: 'send gets an unknown server'},
  {call: ['cutOff', 'S9'], because: 'cutOff gets an unknown server'},
  {call: ['cutOneWay', 'S1', 'S9'], because: 'cutOneWay gets an unknown receiver'},
  {call: ['cutOneWay', 'S9', 'S1'], because: 'cutOneWay gets an unknown sender'},
  {call: ['partition', [['S1'], ['S2', 'S9']]], because: 'partition gets an unknown server'},
  {call: ['setLoss', 1.5], because: 'setLoss gets a probability above 1'},
  {call: ['setLoss', NaN_], because: 'setLoss gets NaN'},
  {call: ['setDuplication', -0.1], because: 'setDuplication gets a negative probability'},
  {call: ['setDelay', {delayMsMin: -1, delayMsMax: 5}],
    because: 'setDelay gets a negative delay'},
  {call: ['setDelay', {delayMsMin: 0, delayMsMax: 2.5}],
    because: 'delayMsMax is not a whole number'},
  {call: ['setDelay', {delayMsMin: 6, delayMsMax: 5}],
    because: 'delayMsMin is above delayMsMax'},
  {call: ['setReordering', {reorderProbability: 2, delayMsMin: 1, delayMsMax: 2}],
    because: 'reorderProbability is above 1'},
  {call: ['setReordering', {reorderProbability: 1, delayMsMin: 1, delayMsMax: NaN_}],
    because: 'setReordering gets NaN as a delay'},
  {call: ['setDelay', {delayMsMin: 0.5, delayMsMax: 3}],
    because: 'delayMsMin is not a whole number'},
];

interface EventCase extends Row {
  readonly set: (network: NetworkScript) => void;
  /** While the message is on its way. */
  readonly meanwhile?: (network: NetworkScript) => void;
  /** S2 if absent. */
  readonly to?: string;
  readonly events: readonly NetworkEvent['what'][];
}

const events: readonly EventCase[] = [
  {set: () => undefined, events: ['sent', 'delivered'], because: 'it arrives'},
  {set: () => undefined, to: 'S3', events: ['sent', 'away'], because: 'its receiver is away'},
  {set: network => network.setLoss(1), events: ['sent', 'lost'], because: 'it is lost by chance'},
  {set: network => network.cutOneWay('S1', 'S2'), events: ['sent', 'cut'],
    because: 'its link is cut when it is sent'},
  {set: network => network.cutOneWay('S2', 'S1'), meanwhile: network => network.cutOff('S2'),
    events: ['sent', 'cut'], because: 'its link is cut when it is due'},
  {set: network => network.setDuplication(1),
    events: ['sent', 'duplicated', 'delivered', 'delivered'], because: 'it is duplicated'},
];

lab(2, 'network', () => {
  section('§2', 'controls', () => {
    table('extreme settings always give the same result', {
      points: 0.2, module: 'network', name: 'exact',
    }, exact, async (scene, {set, atMs}) => {
      for (const [n, fixedRandom] of EXTREMES.entries()) {
        const network = new NetworkScript(scene, {servers: 2, fixedRandom, name: `n${n}`});
        set(network);
        network.send('S1', 'S2', 'a');
        await network.expectArrivals('S2', {withinMs: 15, atMs}, EXACT);
      }
    });

    table('a wrong argument is refused and changes nothing', {
      points: 0.2, module: 'network', name: 'refused',
    }, refusals, async (scene, {call: [method, ...values]}) => {
      const network = new NetworkScript(scene, {servers: 3});
      const all = 'S1 S2 S3';

      await network.expectRefused(method, values, {rule: REFUSED});

      await network.expectReach({S1: all, S2: all, S3: all}, REFUSED_CHANGES_NOTHING);
    });

    table('the debug log reports what happens to a message', {
      points: 0.2, module: 'network', name: 'log',
    }, events, async (scene, {set, meanwhile, to = 'S2', events: told}) => {
      const network = new NetworkScript(scene, {servers: 3, away: ['S3']});
      network.watchEvents();
      network.setDelay(10);
      set(network);

      network.send('S1', to, 'a');
      meanwhile?.(network);
      network.advance(10);

      await network.expectEvents(
        told.map(what => ({what, from: 'S1', to, message: 'a'})), TELLS_THE_LOG);
    });
  });
});
