/** One parser reads the frames of all stacks. */
import {expect} from 'chai';
import {parseFrame, parseStack} from '../../../harness/host/stack-frames';

const FRAMES = [
  ['    at RaftLog.append (/kit/log.ts:61:12)', 'append', '/kit/log.ts'],
  ['    at RaftLog.get lastIndex [as lastIndex] (/kit/log.ts:61:12)', 'lastIndex', '/kit/log.ts'],
  ['    at new RaftLog (C:\\kit (1)\\log.ts:61:12)', 'constructor', 'C:\\kit (1)\\log.ts'],
  ['    at /kit (1)/log.ts:61:12', undefined, '/kit (1)/log.ts'],
  ['    at async /kit/log.ts:61:12', undefined, '/kit/log.ts'],
  ['    at Object.<anonymous> (/kit/log.ts:61:12)', undefined, '/kit/log.ts'],
  ['    at [Symbol.dispose] (/kit/log.ts:61:12)', undefined, '/kit/log.ts'],
  ['    at check (file:///C:/my%20kit/a.mjs:61:12)', 'check', 'C:\\my kit\\a.mjs'],
  ['async KvClient.#ask (skeleton/kv-client.ts:61)', 'ask', 'skeleton/kv-client.ts'],
  ['zähle$ (my (2)/log.ts:61)', 'zähle$', 'my (2)/log.ts'],
  ['Raft.vote (raft.go:61)', 'vote', 'raft.go'],
  ['skeleton/log.ts:61', undefined, 'skeleton/log.ts'],
] as const;

function framesOf(error: unknown) {
  return parseStack((error as Error).stack!).filter(({file}) => file === __filename);
}

function namesThrownBy(code: () => void) {
  try {
    code();
  } catch (error) {
    return framesOf(error).map(({functionName}) => functionName);
  }
  throw new Error('The code did not throw.');
}

describe('a frame of a stack', () => {
  for (const [text, functionName, file] of FRAMES) {
    it(`is read: ${text.trim()}`, () => {
      expect(parseFrame(text)).to.include({functionName, file, line: 61});
    });
  }

  it('needs a file and a line', () => {
    expect(['    at Array.map (<anonymous>)', '    at async Promise.all (index 0)', ':3', '']
      .map(parseFrame)).to.eql([undefined, undefined, undefined, undefined]);
  });

  it('is not found in a message, or in Node.js', () => {
    expect(parseStack('Error: see\n/kit/log.ts:3:1\n    at run (node:internal/a:3:1)')).to.eql([]);
  });

  it('tells a running #private method from the one that awaits it', async () => {
    class Client {
      async ask() { await this.#wait(); }
      async #wait() {
        await Promise.resolve();
        throw new Error();
      }
    }
    const [running, awaiting] = await new Client().ask().then(() => [], framesOf);
    expect(running).to.include({functionName: 'wait', isAwaiting: false});
    expect(awaiting).to.include({functionName: 'ask', isAwaiting: true});
  });

  it('is left out if the compiler has written its function', () => {
    function useNumber() {
      using _timer = 5 as never;
    }
    function close(): never {
      throw new Error();
    }
    function useBroken() {
      using _timer = {[Symbol.dispose]: close};
    }
    expect(namesThrownBy(useNumber)[0]).to.equal('useNumber');
    expect(namesThrownBy(useBroken).slice(0, 2)).to.eql(['close', 'useBroken']);
  });
});
