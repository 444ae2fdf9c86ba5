/** Sinon's fake timers fire the timers of boxes, and no box can change them for another. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {BoxClock} from '../../../../harness/host/box-clock';
import {createFakeClock, peekNextTimer} from '../../../../harness/host/globals/fake-timers';
import {packageFolder} from '../../../../harness/host/folders.js';
import {ProcessHost} from '../../../../harness/host/process/process-host';
import {root} from '../../../../harness/host/register.js';
import {SPOILS_FAKE_TIMERS} from '../../attacks/pieces';
import {StudentBoxes} from '../student-boxes';

const PACKAGE = '@sinonjs/fake-timers';

const RINGS = `
  const rings = [];
  for (const delayMs of [3, 1, 2]) setTimeout(() => rings.push(delayMs), delayMs);
  export const listRings = () => rings;
`;

function readManifest(folder: string): {version: string; dependencies: Record<string, string>} {
  return JSON.parse(fs.readFileSync(path.join(folder, 'package.json'), 'utf8'));
}

describe('the fake timers of boxes', () => {
  it('are pinned to the version that sinon uses', () => {
    const {version} = readManifest(packageFolder(PACKAGE, packageFolder('sinon')));

    expect(readManifest(root).dependencies[PACKAGE]).to.equal(version);
  });

  it('show the deadline and the arguments of the timer that fires next', () => {
    const clock = createFakeClock();
    expect(peekNextTimer(clock)).to.equal(undefined);
    clock.setTimeout(() => undefined, 7, 'late');
    clock.setTimeout(() => undefined, 3, 'early');

    expect(peekNextTimer(clock)).to.deep.include({callAt: 3, args: ['early']});
    clock.next();
    expect(peekNextTimer(clock)).to.deep.include({callAt: 7, args: ['late']});
    clock.next();
    expect(peekNextTimer(clock)).to.equal(undefined);
  });

  it('call the callbacks of a box', () => {
    const clock = new BoxClock();
    let stack: string | undefined;
    clock.setImmediate(() => { stack = new Error().stack; });

    clock.fireOne();

    expect(stack).to.match(/\bnext\b.*fake-timers-src\.js/);
  });

  describe('in a process of boxes', () => {
    let host: ProcessHost;
    beforeEach(() => { host = new ProcessHost({isUnguarded: true}); });
    afterEach(() => host.close());

    async function ringsIn(realm: ProcessHost | ProcessHost['afresh']): Promise<unknown> {
      const boxes = new StudentBoxes({host: realm, id: 'fake-timers-rings', text: RINGS});
      await boxes.runFor(5);
      return boxes.call('S1', 'listRings');
    }

    it('cannot be changed by code that breaks out of a box', async () => {
      const text = `${SPOILS_FAKE_TIMERS}\nexport const hasFoundHeap = () => heap !== undefined;`;
      const hostile = new StudentBoxes({host, id: 'fake-timers-hostile', text});

      expect(await hostile.call('S1', 'hasFoundHeap')).to.equal(true);
      expect(await ringsIn(host)).to.deep.equal([1, 2, 3]);
    });

    it('use the built-ins of their own realm', async () => {
      const text = 'export const spoil = () => { Object.prototype.interval = 1; };';
      await new StudentBoxes({host, id: 'fake-timers-spoiler', text}).call('S1', 'spoil');

      expect(await ringsIn(host)).to.not.deep.equal([1, 2, 3]);
      expect(await ringsIn(host.afresh)).to.deep.equal([1, 2, 3]);
    });
  });
});
