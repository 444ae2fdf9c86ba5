/** When timers ring: as in Node.js, whatever delay they are given. */
import {expect} from 'chai';
import {StudentBoxes} from '../student-boxes';
import {Hosts} from '../three-hosts';

const TIMERS = `
  import {setImmediate as next, setTimeout as wait} from 'node:timers/promises';

  const msOfDay = () => Date.now() % 86_400_000;
  const rang = [];
  export const times = () => rang;
  export const setAll = (context, delays) => {
    for (const delay of delays) setTimeout(() => rang.push([String(delay), msOfDay()]), delay);
  };
  export const setBlank = () => { setTimeout(() => rang.push(['', msOfDay()])); };
  export const setHuge = () => {
    for (const delay of [NaN, Infinity, 2 ** 31]) {
      setTimeout(() => rang.push([String(delay), msOfDay()]), delay);
    }
  };
  export const setAtOnce = () => { setImmediate(() => rang.push(['next', msOfDay()])); };
  export const awaitAll = async () => {
    await next();
    rang.push(['next', msOfDay()]);
    await wait(0.25);
    rang.push(['wait', msOfDay()]);
  };
`;

describe('timers of a box', () => {
  const hosts = new Hosts();
  after(() => hosts.close());

  for (const [name, host] of hosts.all) {
    describe(`in the host ${name}`, () => {
      const timesAfter = async (method: string, ...values: readonly number[][]) => {
        const world = new StudentBoxes({host, id: 'timers', text: TIMERS});
        await world.call('S1', method, ...values);
        await world.runFor(10);
        return world.call('S1', 'times');
      };

      it('wait 1 ms at least, so that nothing is always due at once', async () => {
        expect(await timesAfter('setAll', [0, 0.5, -3, 1, 2])).to.deep.equal([
          ['0', 1], ['0.5', 1], ['-3', 1], ['1', 1], ['2', 2],
        ]);
        expect(await timesAfter('setBlank')).to.deep.equal([['', 1]]);
      });

      it('wait 1 ms where the delay is no number or too long', async () => {
        expect(await timesAfter('setHuge'))
          .to.deep.equal([['NaN', 1], ['Infinity', 1], ['2147483648', 1]]);
      });

      it('ring at the same instant if they are set by setImmediate', async () => {
        expect(await timesAfter('setAtOnce')).to.deep.equal([['next', 0]]);
      });

      it('keep the same times where they are awaited', async () => {
        expect(await timesAfter('awaitAll')).to.deep.equal([['next', 0], ['wait', 1]]);
      });
    });
  }
});
