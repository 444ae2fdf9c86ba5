/** Which line a failure without a stack leads to. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {findPlaces} from '../../../../harness/feedback/diagnosis/code/places';
import {userOf} from '../../../../harness/world/lab-failure';
import {definitionLine} from '../../../../harness/host/loading/definition-line';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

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
        if (from === 'timeoutMs') {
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

  for (const [code, ...places] of [
    ['timeoutMs', 'ask (client.ts:14)'], ['"timeoutMs"', 'receive (client.ts:7)'],
    ['timer', 'receive (client.ts:7)'], ['this.turn', 'next (client.ts:5)'], ['pauseMs'], ['ask'],
    ['this', 'next (client.ts:5)', 'receive (client.ts:7)', 'ask (client.ts:14)'],
  ] as const) {
    it(`that uses ${code} is ${places.join(', ') || 'not found'}`, () => {
      const source = {file: path.join(folder, 'client.ts'), shownAs: 'client.ts'};
      fs.writeFileSync(source.file, CLIENT.replaceAll('\n', '\r\n'));
      expect(findPlaces(userOf('client', code), {'#solution/client': source})).to.eql(places);
    });
  }
});
