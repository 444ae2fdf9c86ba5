/**
 * One connection to a server, as a Redis client has it. Answers come in the order of the questions.
 *
 * Promises: each question gets an answer, or learns that none will come.
 * Read next: leader-reads.ts; check/redis-client.ts.
 */
import net from 'node:net';
import RedisParser from 'redis-parser';
import type {ServerAddress} from './command';

/** A value or a number, an error's text, or undefined if the connection has ended. */
export type RedisAnswer = string | number | null | {readonly error: string} | undefined;

type Resolve = (answer: RedisAnswer) => void;

export class RedisConnection {
  private readonly socket: net.Socket;
  private readonly waiting: Resolve[] = [];
  isOver = false;

  constructor({host, port}: Pick<ServerAddress, 'host' | 'port'>, ended = () => {}) {
    this.socket = net.connect({host, port}).setNoDelay(true);
    const parser = new RedisParser({
      returnBuffers: true,
      returnReply: reply => this.answer(
        Buffer.isBuffer(reply) ? reply.toString('latin1') : reply as number | null),
      returnError: ({message}) => this.answer({error: message}),
      returnFatalError: () => { this.socket.destroy(); },
    });
    this.socket.on('data', (bytes: Buffer) => parser.execute(bytes));
    // 'close' follows, and says all there is to say.
    this.socket.on('error', () => undefined);
    this.socket.once('close', () => {
      this.isOver = true;
      ended();
      while (this.waiting.length > 0) this.answer(undefined);
    });
  }

  /** @param words of bytes, a character each. */
  ask(words: readonly string[]): Promise<RedisAnswer> {
    if (this.isOver) return Promise.resolve(undefined);
    const request = words.map(word => `$${word.length}\r\n${word}\r\n`).join('');
    return new Promise(resolve => {
      this.waiting.push(resolve);
      this.socket.write(`*${words.length}\r\n${request}`, 'latin1');
    });
  }

  /** Nothing that was asked and not answered will be. */
  end(): void {
    this.socket.destroy();
  }

  private answer(answer: RedisAnswer): void {
    this.waiting.shift()?.(answer);
  }
}
