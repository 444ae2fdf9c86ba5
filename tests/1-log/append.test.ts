/** An example of a unit test for lab 1. It has no points. */
import {expect} from 'chai';
import {RaftLog} from '#solution/log';
import {logEntries, logTerms} from '#testing';

describe('append', () => {
  it('keeps the entries in order', () => {
    const log = new RaftLog();

    for (const entry of logEntries('1 1 2')) log.append(entry);

    expect(logTerms(log)).to.equal('1 1 2');
  });
});
