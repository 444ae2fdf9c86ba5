/** A traceback in a program's error output becomes the student's frames, and nothing else does. */
import {expect} from 'chai';
import {readErrorText} from '../../../../harness/scenario/programs/thrown-errors';
import {readErrorOutput} from '../../../../harness/scenario/programs/tracebacks';

const PYTHON = String.raw`Traceback (most recent call last):
  File "C:\my raft\flotilla.py", line 106, in serve
    answer = _handle(json.loads(line), servers, create_server, timing)
             ^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^^
  File "C:\my raft\raft.py", line 9, in receive
    self.log.load(text)
  File "C:\my raft\log.py", line 4, in load
    return json.loads(text)[0]
           ~~~~~~~~~~^^^^^^
  File "C:\Python\Lib\json\__init__.py", line 346, in loads
    return _default_decoder.decode(s)
ValueError: no JSON`.split('\n');

const GO = `runtime: goroutine stack exceeds 1000000000-byte limit
fatal error: stack overflow
runtime stack:
runtime.throw({0x4f1, 0xe})
\t/usr/lib/go/src/runtime/panic.go:1047 +0x5d
goroutine 1 [running]:
main.(*Raft).again(0xc0, {0x1, 0x2})
\t/tmp/new/log.go:7 +0x3a
main.(*Raft).again(0xc0, {0x1, 0x2})
\t/tmp/new/log.go:7 +0x3a
...additional frames elided...
main.decode[...]({0x0})
\t/tmp/new/raft.go:20 +0x1d
main.Serve(0x5)
\t/tmp/new/flotilla.go:112 +0x1d
main.main()
\t/tmp/new/raft.go:32 +0x1d`.split('\n');

describe('error output', () => {
  it('gives the frames of Python, and keeps the prints around them', () => {
    const stack = ['load (log.py:4)', 'receive (raft.py:9)'];
    expect(readErrorOutput(['before', ...PYTHON, 'after'])).to.deep.equal({
      tracebacks: [{text: 'ValueError: no JSON', stack}],
      otherLines: ['before', 'after'],
    });
  });

  it('gives only the last exception of a chain', () => {
    const link = 'During handling of the above exception, another exception occurred:';
    const {tracebacks, otherLines} =
      readErrorOutput([...PYTHON, link, ...PYTHON.with(-1, 'KeyError: 3')]);
    expect(tracebacks.map(({text}) => text)).to.deep.equal(['KeyError: 3']);
    expect(otherLines).to.deep.equal([]);
  });

  it('gives the frames of Go, each of them once', () => {
    expect(readErrorOutput([...GO, 'after'])).to.deep.equal({
      tracebacks: [{
        text: 'fatal error: stack overflow',
        stack: ['Raft.again (log.go:7)', 'decode (raft.go:20)'],
      }],
      otherLines: ['after'],
    });
  });

  it('keeps lines that only begin like a traceback', () => {
    const lines = ['panic: I print this myself', PYTHON[0]!, 'and this'];
    expect(readErrorOutput(lines)).to.deep.equal({tracebacks: [], otherLines: lines});
  });
});

describe('an error that is only a text', () => {
  it('keeps its place, however long it is', () => {
    const fault = readErrorText(`KeyError: ${'x'.repeat(1_000)} (raft.py:7)`);
    expect(fault).to.include({file: 'raft.py', line: 7});
    expect(fault.text).to.have.length.below(200);
  });
});
