/**
 * Finds out which transport has doubled a message, from the bytes on the connections.
 *
 * Promises: decides no verdict. It blames the receiver only if the trace is complete.
 * Read next: d-transport.ts.
 */
import {Buffer} from '../../harness/host/surroundings';
import {traceCutAtMs} from '../../harness/world/trace';
import type {Json} from '../../harness/raft';
import type {Origin} from '../../harness/world/lab-failure';
import {fieldsOf} from '../../harness/world/notation';
import type {Step} from '../../harness/world/trace';
import {DOUBLED} from './d-transport-rules';

interface DoubledMessage {
  readonly from: string;
  readonly to: string;
  readonly message: Json;
}

const LENGTH_BYTES = 4;

/** Takes a message that the test sent once, and that was delivered twice. */
export function findDoubler(steps: readonly Step[], doubled: DoubledMessage): Origin | undefined {
  const {from, to} = doubled;
  const [first, second] = findWrites(steps, doubled);
  if (first === undefined) return undefined;
  if (second !== undefined) {
    const where = first.connection === second.connection ? 'the same' : 'a new';
    return {
      ...DOUBLED.bySender, steps: [first.sequence, second.sequence],
      text: `${from} wrote that message at t=${first.atMs}ms, and again at t=${second.atMs}ms on ` +
        `${where} connection.`,
    };
  }
  return traceCutAtMs(steps) !== undefined ? undefined : {
    ...DOUBLED.byReceiver, steps: [first.sequence],
    text: `${from} wrote that message only once, at t=${first.atMs}ms. So ${to} has duplicated it.`,
  };
}

interface Write extends Pick<Step, 'atMs' | 'sequence'> {
  readonly connection: unknown;
}

/** Lists each time that the sender wrote the message's frame. */
function findWrites(steps: readonly Step[], {from, to, message}: DoubledMessage): readonly Write[] {
  const body = Buffer.from(JSON.stringify(message));
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32BE(body.length);
  const frame = Buffer.concat([length, body]).toString('latin1');
  return steps.flatMap(step => {
    if (step.kind !== 'effect' || step.box !== from) return [];
    const {effect, atMs, sequence} = step;
    if (effect.kind !== 'send' || effect.to !== to) return [];
    const {bytes, connection} = fieldsOf(effect.message) ?? {};
    return typeof bytes !== 'string' ? []
      : bytes.split(frame).slice(1).map(() => ({atMs, sequence, connection}));
  });
}
