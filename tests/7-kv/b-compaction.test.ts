/** An example of a unit test for lab 7b. It has no points. */
import {expect} from 'chai';
import {takeSnapshot} from '#solution/compaction';
import {testServer} from '#testing';

describe('takeSnapshot', () => {
  it('keeps the state of the service', () => {
    const server = testServer({log: '1 1 2', commitIndex: 2, lastApplied: 2});

    takeSnapshot(server, 2, {x: 1});

    expect(server.state.snapshot).to.deep.include({lastIncludedIndex: 2, data: {x: 1}});
  });
});
