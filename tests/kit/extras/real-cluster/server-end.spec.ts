/**
 * Why a server's process has ended, on every system: somebody ended it, or it had a reason.
 *
 * Read next: ../../../../harness/extras/real-cluster/server-end.ts.
 */
import {expect} from 'chai';
import {lastWordsOf, ownReasonOf} from '../../../../harness/extras/real-cluster/server-end';
import type {ServerEnd} from '../../../../harness/extras/real-cluster/server-end';

const silent: ServerEnd = {code: null, signal: null, reported: undefined, errors: ''};
const warning = '(node:4711) ExperimentalWarning: SourceMap is an experimental feature\n' +
  '(Use `node --trace-warnings ...` to show where the warning was created)\n';
const outOfMemory = '<--- Last few GCs --->\n\n' +
  'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory\n';

const endedBySomebody: Readonly<Record<string, Partial<ServerEnd>>> = {
  'kill -9': {signal: 'SIGKILL'},
  'kill, which it obeys in good order': {code: 0},
  'taskkill /F, or the Task Manager': {code: 1},
  'Stop-Process': {code: 0xFFFF_FFFF},
  'a Ctrl-C of Windows before it listens': {code: 0xC000_013A},
  'kill -9 after a warning': {signal: 'SIGKILL', errors: warning},
  'taskkill /F after a warning': {code: 1, errors: warning},
};

const endedByItself: readonly (readonly [string, Partial<ServerEnd>, string])[] = [
  ['it has reported why', {code: 1, reported: 'the disk is full'}, 'the disk is full'],
  ['an error that nobody caught', {code: 1, errors: 'a.ts:3\n  throw x\n\nTypeError: no\n  at a\n'},
    'TypeError: no'],
  ['no memory left', {signal: 'SIGABRT', errors: outOfMemory}, outOfMemory.split('\n')[2]!],
  ['no memory left, on Windows', {code: 134, errors: outOfMemory}, outOfMemory.split('\n')[2]!],
  ['a crash of Node.js', {signal: 'SIGSEGV'}, 'Node.js has crashed (SIGSEGV)'],
  ['a crash of Node.js, on Windows', {code: 0xC000_0005}, 'Node.js has crashed (0xc0000005)'],
];

describe('the end of a server', () => {
  for (const [how, end] of Object.entries(endedBySomebody)) {
    it(`is somebody else's doing: ${how}`, () => {
      expect(ownReasonOf({...silent, ...end})).to.equal(undefined);
    });
  }

  for (const [why, end, said] of endedByItself) {
    it(`is its own: ${why}`, () => {
      expect(ownReasonOf({...silent, ...end})).to.equal(said);
    });
  }

  it('is told in some words even if nobody knows why', () => {
    expect(lastWordsOf({...silent, code: 9, errors: 'node: bad option: --no\n'}))
      .to.equal('node: bad option: --no');
    expect(lastWordsOf({...silent, code: 1})).to.equal('it ended without an error message');
  });
});
