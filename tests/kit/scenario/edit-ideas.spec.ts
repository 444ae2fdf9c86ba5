/**
 * Edits are proposed for common mistakes, and the place that runs least is tried first.
 *
 * Read next: harness/host/edits/all-edits.ts; edit-kinds.long.spec.ts, which runs edits.
 */
import {expect} from 'chai';
import vm from 'node:vm';
import {editsOf} from '../../../harness/host/edits/all-edits';
import {Probes} from '../../../harness/host/edits/probes';
import {MARKS} from '../../../harness/host/reach';
import {withParsedFile} from './small-programs';

/** Calls `run` with 0, 1 and 2, and lists the lines at which the first method gets this edit. */
function linesOf(edit: string, members: readonly string[]): readonly unknown[] {
  const lines = ['class A {', ...members, '}', 'const a = new A(); [0, 1, 2].map(n => a.run(n));'];
  return withParsedFile(lines, file => {
    const methods = file.nodes.filter(({type}) => type === 'MethodDefinition');
    const probes = new Probes(file, methods);
    vm.runInNewContext(probes.probedFile.code, {[MARKS]: {see: probes.see}});
    probes.endRun({hasFailed: true});
    return editsOf(methods[0]!, {file, probes, failureWords: [], stuckLines: []})
      .filter(({text}) => text.trim() === edit).sort((a, b) => b.weight - a.weight)
      .map(({line}) => line);
  });
}

describe('a changed expression', () => {
  it('may be the first value of a field', () => {
    expect(linesOf('false', ['isIdle = true;', 'constructor(n) { this.n = n; }', 'run() {}']))
      .to.deep.equal([2]);
  });

  it('may ask for equal numbers in place of a range, and the other way round', () => {
    const run = (edit: string, body: string) => linesOf(edit, [`run(n) { const m = 1; ${body} }`]);
    expect(run('((n) === (m))', 'return n <= m;')).to.deep.equal([2]);
    expect(run('((n) >= (m))', 'return n === m;')).to.deep.equal([2]);
    expect(run('((n) < (undefined))', 'return n !== undefined;')).to.deep.equal([]);
    expect(run('((a) >= (b))', 'const [a, b] = [`${n}`, "1"]; return a === b;')).to.deep.equal([]);
  });

  it('may count up before the value is taken, if anything takes it', () => {
    expect(linesOf('(++n)', ['run(n) { return n++; }'])).to.deep.equal([2]);
    expect(linesOf('(++n)', ['run(n) { n++; return n; }'])).to.deep.equal([]);
  });

  it('may subtract a time from the clock', () => {
    expect(linesOf('((Date.now()) - (n))', ['run(n) { const age = n - Date.now(); return age; }']))
      .to.deep.equal([2]);
  });

  it('may turn a comparator round, but no other difference', () => {
    const run = (body: string) => linesOf('((b) - (a))', [`run(n) { ${body} }`]);
    expect(run('[n, 1].sort((a, b) => a - b);')).to.deep.equal([2]);
    expect(run('const [a, b] = [n, 1]; return a - b;')).to.deep.equal([]);
  });
});

describe('a mix-up', () => {
  const TIMER = ['timer;', 'other;', 'arm() { this.timer = setTimeout(() => 0); }'];
  const FAKES = 'const setTimeout = () => 1, clearInterval = () => 1;';

  it('may be one of two names with the same type', () => {
    expect(linesOf('nextIndex', ['run(n) { const s = {matchIndex: {}}; return s.matchIndex[n]; }']))
      .to.deep.equal([2]);
  });

  it('may stop the wrong timer, or not keep a new one', () => {
    const run = (edit: string, body: string) =>
      linesOf(edit, [`run(n) { ${FAKES}`, `${body} }`, ...TIMER]);
    expect(run('clearTimeout(this.timer)', 'clearInterval(this.other);')).to.deep.equal([3]);
    expect(run('this.timer = setTimeout(n)', 'setTimeout(n);')).to.deep.equal([3]);
    expect(run('this.other = setTimeout(n)', 'setTimeout(n);')).to.deep.equal([]);
  });

  it('does not just switch off a test that works', () => {
    const run = (op: string) =>
      linesOf('key', [`run(n) { const o = {op: '${op}', key: 'x'}; return o.op === 'get'; }`]);
    expect([run('set'), run('get')]).to.deep.equal([[2], []]);
    expect(linesOf('((!n) ?? (n > 1))', ['run(n) { return !n || n > 1; }'])).to.deep.equal([]);
  });

  it('is not moved by one where it is compared with null', () => {
    const run = (other: string) => linesOf('((n) + 1)', [`run(n) { return n === ${other}; }`]);
    expect([run('2'), run('null')]).to.deep.equal([[2], []]);
  });

  it('may stand on the wrong side of a declaration that has an effect', () => {
    const run = (call: string) =>
      linesOf(`const k = ${call}; n++;`, [`run(n) { n++; const k = ${call}; }`]);
    expect([run('String.apply(n)'), run('String(n)')]).to.deep.equal([[2], []]);
  });

  it('has the line of the statement that is moved', () => {
    expect(linesOf('n++; if (n) String(n);', ['run(n) { if (n) String(n);', 'n++; }']))
      .to.deep.equal([3]);
  });

  it('may end a loop that should skip one element', () => {
    const run = (body: string) => linesOf('continue;', [`run(n) { for (const k of [n]) ${body} }`]);
    expect(run('if (k > 0) break;')).to.deep.equal([2]);
    expect(run('if (k > 0) return;')).to.deep.equal([2]);
    expect(run('if (k > 0) return k;')).to.deep.equal([]);
    expect(run('switch (k) { case 1: break; }')).to.deep.equal([]);
  });
});

describe('a common slip', () => {
  const FIELDS = 'queue = [1, 2]; at = 0; bytes = 0; tried = new Map();';
  const rows = [
    ['if for while', `while (this.queue.length) { this.queue.shift(); }`,
      'if (this.queue.length) this.queue.shift();',
      'if (this.queue.length) this.queue.shift(); else n++;'],
    ['slice for splice', 'this.queue.splice(0)', 'this.queue.slice(0);', 'this.queue.slice(1);'],
    ['an inverted filter', '!(k)', '[n].filter(k => { return k; });', '[n].map(k => k);'],
    ['a sum without brackets', '((n) + (1)) % (3)', 'n + 1 % 3;', 'n - 1 % 3;'],
    ['a position that never wraps', 'this.at = (this.at + 1) % this.queue.length;',
      'this.at += 1; this.queue[this.at];', 'this.at += 1; this.queue[n];'],
    ['a time taken for a delay', 'this.at', 'Date.now() + this.at;', '1 + this.at;'],
    ['0 for long ago', '-Infinity', 'this.tried.get(n) ?? 0; this.tried.set(n, Date.now());',
      'this.tried.get(n) ?? 0; this.tried.set(n, n);'],
    ['items counted as bytes', 'this.bytes += n.length;', 'this.queue.push(n); this.bytes++;',
      'this.bytes++;'],
    ['a method without its call', 'this.run()', '[n].forEach(() => this.run);',
      '[n].forEach(() => this.run.name);'],
    ['a range that is twice too wide', '1', 'n + Math.random() * 2 * n;', 'n + 2 * n;'],
    ['a sort without a comparator', '[n].sort((a, b) => a - b)', '[n].sort();',
      '[n].sort(Math.max);'],
    ['null for undefined', 'return undefined;', 'return null;', 'return n ?? null;'],
    ['return for break', 'break;', 'for (const k of [n]) switch (k) { case 1: return; }',
      'switch (n) { case 1: return; }'],
    ['a branch without its return', '{ String(n); return; }', 'if (n) String(n); n++;',
      'n++; if (n) String(n);'],
    ['an empty string for null', '((n) ?? null)', 'return n ?? "";', 'return n ?? 0;'],
    ['a call inside its loop', `{ for (const k of [n]) { n++; } this.valueOf(); }`,
      'for (const k of [n]) { n++; this.valueOf(); }',
      'for (const k of [n]) { this.valueOf(); n++; }'],
    ['a maximum of undefined', '((this.queue[n]) ?? 0)', 'Math.max(1, this.queue[n]);',
      'String(this.queue[n]);'],
    ['two clocks', 'performance.now()', 'Date.now(); return () => performance.now();',
      'Date.now();'],
    ['in for of', 'Object.fromEntries(Object.values([n]).map(key => [key]))',
      'for (const k in [n]) n++;', 'for (const k of [n]) n++;'],
    ['a loop that shortens its list', '[...this.queue]',
      'for (const k of this.queue) this.queue.shift();', 'for (const k of this.queue) n++;'],
    ['a test for the wrong absence', '((this.queue[n]) != null)', 'return this.queue[n] !== null;',
      'return this.queue[n] !== undefined;'],
    ['a field for its object', 'o', 'const o = {a: {}}; String(o.a);',
      'const o = {a: 1}; String(o.a);'],
    ['a bound that is stored and forgotten', '(1 <= n && n >= this.at)',
      'this.at = n; return 1 <= n;', 'return 1 <= n;'],
  ] as const;
  for (const [slip, edit, body, harmless] of rows) {
    it(`may be ${slip}`, () => {
      expect(linesOf(edit, [FIELDS, `run(n) { ${body} }`])).to.deep.equal([3]);
      expect(linesOf(edit, [FIELDS, `run(n) { ${harmless} }`])).to.deep.equal([]);
    });
  }
});

describe('a forgotten statement', () => {
  const PEER = 'private peer = {queue: [], bytes: 0, triedAt: -Infinity};';

  it('may reset a second field of a record', () => {
    expect(linesOf('peer.bytes = 0;', [
      PEER, 'run(n) { const {peer} = this; peer.queue = []; }',
      'add(n) { this.peer.bytes += n; this.peer.triedAt = n; this.peer.queue.push(n); }',
    ])).to.include(3);
  });

  it('is not tried in a function that changes only its own variables', () => {
    const run = (change: string) => linesOf('this.send();', [
      `run(n) { ${change}; return n; }`, 'send() {}', 'other() { this.send(); }',
    ]);
    expect(run('n++')).to.deep.equal([]);
    expect(run('this.n = n')).to.include(2);
  });

  it('may empty a set that only other methods use', () => {
    expect(linesOf('this.acks.clear();', [
      'private acks = new Set();', 'run(n) { this.note(n); }', 'note(n) { this.acks.add(n); }',
    ])).to.include(3);
  });

  it('may note the time in a record', () => {
    expect(linesOf('peer.triedAt = Date.now();', [
      PEER, 'run(n) { const {peer} = this; if (n > peer.triedAt) peer.bytes += n; }',
    ])).to.include(3);
  });

  it('may store a parameter in the field of the same name', () => {
    expect(linesOf('this.to = to;', ['private to = 1;', 'run(to) { this.other = this.to + to; }']))
      .to.include(3);
  });

  it('may hand on the items of a list that nothing reads', () => {
    expect(linesOf('for (const $item of this.held.splice(0)) this.emit($item);', [
      'private held = [];', 'run(n) { this.held.push(n); }', 'emit(n) { return n; }',
    ])).to.include(3);
  });

  it('is tried behind the last guard before it is tried above the first', () => {
    expect(linesOf('this.stop();', [
      'run(n) {', 'if (n === 0) { this.stop(); return; }', 'if (n === 1) return;',
      'this.start(n);', '}', 'start(n) { this.n = n; }', 'stop() { this.n = 0; }',
    ]).filter((_, n, all) => n === 0 || n === all.length - 1)).to.deep.equal([5, 3]);
  });
});
