/**
 * Clients that keep a real cluster busy, and record a history that can be judged.
 *
 * Read next: end-to-end.long.spec.ts.
 */
import {expect} from 'chai';
import {HistoryRecorder} from '../../../../harness/linearizability/history';
import {kvModel} from '../../../../harness/linearizability/kv-model';
import type {KvInput, KvOutput} from '../../../../harness/linearizability/kv-model';
import {within} from '../../waiting';
import {RecordingClient} from './recording-client';

const CLIENTS = 6;
const SHARED_KEYS = ['x', 'y', 'z'];

/** Clients that write and read for as long as it is not over, each with keys of its own too. */
export class RecordedLoad {
  readonly recorder = new HistoryRecorder<KvInput, KvOutput>(kvModel);
  isOver = false;
  /** How many reads each server has answered, by its port. */
  readonly readsAt = new Map<number, number>();
  private written = 0;
  private readonly acknowledged = new Map<string, string>();
  private awaited: {readonly writes: number; resolve(): void} | undefined;

  constructor(private readonly ports: readonly number[]) {}

  /** Beside those who write, one reads at each server, whether it leads or not. */
  begin(): readonly Promise<void>[] {
    return [
      ...Array.from({length: CLIENTS}, (_, n) => this.run(`C${n + 1}`)),
      ...this.ports.map((port, n) => this.readAt(port, `R${n + 1}`)),
    ];
  }

  /** Resolves when so many more writes have been acknowledged. */
  moreWrites(count: number): Promise<void> {
    return within(`${count} more writes are acknowledged`, new Promise(resolve => {
      this.awaited = {writes: this.written + count, resolve};
    }));
  }

  async expectAllThere(): Promise<void> {
    const reader = new RecordingClient('reader', this.ports, this.recorder);
    for (const [key, value] of this.acknowledged) {
      let found: {readonly output: KvOutput} | undefined;
      while (found === undefined) found = await reader.ask({op: 'get', key});
      expect(found.output, key).to.equal(value);
    }
    reader.close();
  }

  private async readAt(port: number, name: string): Promise<void> {
    const client = new RecordingClient(name, [port], this.recorder);
    client.isReadonly = true;
    for (let n = 0; !this.isOver || !this.readsAt.has(port); n++) {
      const told = await client.ask({op: 'get', key: SHARED_KEYS[n % SHARED_KEYS.length]!});
      if (told !== undefined) this.readsAt.set(port, (this.readsAt.get(port) ?? 0) + 1);
    }
    client.close();
  }

  private async run(name: string): Promise<void> {
    const client = new RecordingClient(name, this.ports, this.recorder);
    for (let n = 0; !this.isOver; n++) {
      const input = inputOf(name, n);
      const told = await client.ask(input);
      if (told === undefined || input.op === 'get') continue;
      if (input.op === 'set' && input.key.startsWith(name)) {
        this.acknowledged.set(input.key, input.value);
      }
      this.written++;
      if (this.awaited !== undefined && this.written >= this.awaited.writes) this.awaited.resolve();
    }
    client.close();
  }
}

/** Values are different, so that each read says which write it saw. */
function inputOf(name: string, n: number): KvInput {
  const key = SHARED_KEYS[Math.floor(Math.random() * SHARED_KEYS.length)]!;
  const value = `${name}.${n};`;
  const draw = Math.random();
  if (draw < 0.3) return {op: 'set', key: `${name}:${n}`, value};
  if (draw < 0.6) return {op: 'get', key};
  if (draw < 0.7) return {op: 'set', key, value};
  if (draw < 0.9) return {op: 'append', key, value};
  if (draw < 0.95) return {op: 'delete', key};
  return {op: 'compareAndSet', key, expected: null, value};
}
