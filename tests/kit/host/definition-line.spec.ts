/** Which line a failure without a stack leads to. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {
  definitionLine, findFieldReader, findTimerCallback,
} from '../../../harness/host/definition-line';
import {removeFolder} from '../../../harness/system/remove-folder.js';

const TEXT = `export class Reads {
  private gather(): void {
    for (const read of this.waiting) this.ready.push(read);
    const inner = () => 1;
  }

  async read(): Promise<boolean> {
    return false;
  }
}
export async function ask(): Promise<void> {}
export const tell = (): void => undefined;
`;

const CLIENT = `export class KvClient {
    constructor(private side: Side) {
        this.pauseMs = side.timeoutMs / 4;
    }
    next() { this.turn++; }
    /** Waits for side.timeoutMs. */
    receive(
        from: string,
    ): void {
        if (from) {
        }
        clearTimeout(this.timer);
    }
    private async ask<T>(): Promise<T> {
        setTimeout(() => {
        }, this.side.timeoutMs);
    }
}
`;

describe('the line of a definition', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-lines-'));
  const file = path.join(folder, 'reads.ts');
  before(() => fs.writeFileSync(file, TEXT));
  after(() => removeFolder(folder));

  for (const [name, line] of [
    ['read', 7], ['Reads', 1], ['ask', 11], ['tell', 12], ['inner', 4], ['absent', null],
  ] as const) {
    it(`of ${name} is ${line}`, () => expect(definitionLine(file, name)).to.equal(line));
  }

  for (const [field, reader] of [
    ['timeoutMs', {name: 'ask', line: 14}], ['timer', {name: 'receive', line: 7}],
    ['turn', {name: 'next', line: 5}], ['pauseMs', undefined],
    ['setTimeout', {name: 'ask', line: 14}],
  ] as const) {
    it(`that reads ${field} is ${reader?.line ?? 'not found'}`, () => {
      const client = path.join(folder, 'client.ts');
      fs.writeFileSync(client, CLIENT);
      expect(findFieldReader(client, field)).to.deep.equal(reader);
    });
  }

  for (const [callback, line] of [
    ['() => this.beat()', 3], ['() => { this.beat(); }', 3], ['this.beat.bind(this)', 3],
    ['() => { this.beat(); this.count++; }', undefined],
  ] as const) {
    it(`that the timer callback ${callback} stands for is ${line ?? 'not found'}`, () => {
      const timing = path.join(folder, 'timing.ts');
      fs.writeFileSync(timing, [
        'class Timing {', `  begin() { setInterval(${callback}, settings.intervalMs); }`,
        '  private beat(): void {', '  }', '}',
      ].join('\n'));
      expect(findTimerCallback(timing, 'intervalMs')?.line).to.equal(line);
      expect(findTimerCallback(timing, 'timeoutMs')).to.equal(undefined);
    });
  }
});
