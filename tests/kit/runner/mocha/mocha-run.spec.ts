/** A spec file of the kit may start nothing while it loads, because mocha would never end. */
import {expect} from 'chai';
import {loadedMocha} from '../../../../harness/runner/mocha/mocha-run';

describe('loading a spec file of the kit', () => {
  it('fails if the file starts something that keeps Node.js alive', async () => {
    const file = require.resolve('../../cli/fixtures/early-timer');
    const error = await loadedMocha([file], {}).catch((thrown: unknown) => thrown);
    clearInterval((require(file) as {timer: NodeJS.Timeout}).timer);

    expect(String(error)).to.include('early-timer.ts starts a process, a server or a timer');
  });
});
