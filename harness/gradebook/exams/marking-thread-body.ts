/**
 * The other side of marking-thread.ts: marks one submission after the other.
 *
 * Read next: marked-code.ts.
 */
import {parentPort} from 'node:worker_threads';
import {markCodes} from './marked-code';
import type {MarkingOrder} from './marking-thread';

parentPort?.on('message', (orders: readonly MarkingOrder[]) => {
  parentPort?.postMessage(markCodes(orders));
});
parentPort?.postMessage('ready');
