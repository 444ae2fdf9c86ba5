/** A student's files with each kind of promise that nobody awaits, for a terminal and the site. */

export const UNAWAITED_TESTS = 'tests/unawaited.test.ts';

export const UNAWAITED_FILES: Readonly<Record<string, string>> = {
  'faulty.ts': `export async function save(text: string): Promise<void> {
    await null;
    throw new RangeError('cannot save ' + text);
  }`,
  [UNAWAITED_TESTS]: `import {expect} from 'chai';
import sinon from 'sinon';
import {save} from '#solution/faulty';
const pause = (ms: number) => new Promise(resolve => setTimeout(resolve, ms));
void save('while loading');
describe('unawaited', () => {
  it('asserts in then', () => {
    Promise.resolve(false).then(allowed => expect(allowed, 'a follower was refused').to.be.true);
  });
  it('forgets an await', async () => { save('without await'); });
  it('rejects with no Error', () => { Promise.reject(undefined); });
  it('fails for another reason too', () => { save('beside'); throw new Error('its own'); });
  it('fakes the timers', () => {
    const clock = sinon.useFakeTimers();
    pause(9).then(() => save('on a fake clock'));
    clock.tick(9);
    clock.restore();
  });
  it('handles it later', async () => {
    const saving = save('and says so');
    await pause(5);
    await saving.catch(() => undefined);
  });
  it('has no promise', () => {});
  describe('with a hook', () => {
    beforeEach(() => { save('in a hook'); });
    it('is the last test', () => {});
  });
});`,
};

/** One test fails twice, and the rejection while loading counts too. */
export const UNAWAITED_COUNT = 8;

export const UNAWAITED_SHOWN: readonly string[] = [
  'a follower was refused', 'unawaited.test.ts:8', 'faulty.ts:3', 'while loading', 'without await',
  'with undefined', 'cannot save beside', 'its own', 'on a fake clock', 'cannot save in a hook',
];
