/**
 * One client that sends many writes to a real cluster in one go, and reads the answers afterwards.
 *
 * Read next: bench-cluster.ts.
 */
import net from 'node:net';
import RedisParser from 'redis-parser';

export interface Pipeline {
  readonly writes: number;
  readonly valueBytes: number;
}

export interface PipelineResult {
  readonly tookMs: number;
  /** How many of the writes were answered with OK. */
  readonly done: number;
}

export function sendPipeline(port: number, pipeline: Pipeline): Promise<PipelineResult> {
  const {writes, valueBytes} = pipeline;
  const value = 'v'.repeat(valueBytes);
  const requests = Array.from({length: writes}, (_, n) => {
    const key = `piped:${n}`;
    return `*3\r\n$3\r\nSET\r\n$${key.length}\r\n${key}\r\n$${valueBytes}\r\n${value}\r\n`;
  });
  return new Promise(resolve => {
    const began = performance.now();
    let [answered, done] = [0, 0];
    const socket = net.connect({host: '127.0.0.1', port});
    const end = (): void => {
      socket.destroy();
      resolve({tookMs: performance.now() - began, done});
    };
    const count = (isDone: boolean): void => {
      if (isDone) done++;
      if (++answered === writes) end();
    };
    const parser = new RedisParser({
      returnReply: () => count(true), returnError: () => count(false),
    });
    socket.on('data', (bytes: Buffer) => parser.execute(bytes));
    socket.on('error', () => undefined);
    socket.on('close', end);
    socket.write(requests.join(''));
  });
}
