/** Python in a TypeScript file, or a missing check, gets a hint, from the real checker's errors. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {checkTypes} from '../../../../harness/scenario/errors/type-check';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

/** Each row has a line of code, and a part of its hint if it should have one. */
const SYNTAX_ERRORS = [
  ['# if this or that', '//'],
  ['if (a) {} elif (a) {}', 'else if'],
  ['if a is not None: return', 'if (…)'],
  ['if (a): // why', 'if (…)'],
  ['for x in a:', 'const x of'],
  ['if (a is null) {}', '==='],
  ['if (a and a) {}', '&&'],
  ['raise Error("x")', 'throw'],
  ['a[1:]', 'slice'],
  ['a.join("this and that")); // if not this'],
  ['a[a ? 0 : 1]);'],
  ['const isText = (x): x is string => );'],
];
const TYPE_ERRORS = [
  ['a === None', 'null'],
  ['self.a', '"this"'],
  ['len(a)', 'length'],
  ['new Set().length', 'size'],
  ['declare const s: import("#raft").RaftServer; s.currentTerm', 'server.state'],
  ['print(a)', 'console.log'],
  ['min(1, 2)', 'Math.min'],
  ['a.append(1)', 'push'],
  ['class A { b = []; c = this.b[0].term; }', 'string[]'],
  ['for (const x in a) a.push(x);', '"of"'],
  ['function f(index: int) {}', 'Write number'],
  ['async function f(): number { return 1; }', 'Remove "async"'],
  ['function f() { await a; }', 'Remove "await"'],
  ['let isDone: bool;', 'boolean'],
  ['const n: number = a.at(0);', 'write !'],
  ['Math.max(new Map<string, number>().get("S2"));', 'write !'],
  ['declare const s: import("#raft").RaftServer; s.state.log.entryAt(1).term', 'write !'],
  ['declare const r: import("#raft").AppendEntriesResults; r.matchIndex', 'results.success'],
  ['a.push("x");'],
  ['new Set().append(1);'],
];

describe('the hint beside a type error', () => {
  let folder: string;
  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-hints-'));
  });
  afterEach(() => removeFolder(folder));

  async function expectHints(rows: readonly string[][]) {
    for (const [position, [code]] of rows.entries()) {
      fs.writeFileSync(path.join(folder, `${position}.ts`), `export const a = [1];\r\n${code}\r\n`);
    }
    const errors = await checkTypes({folder, name: 'skeleton'});
    expect(errors.map(({text}) => text).join()).to.not.include('write \'Promise');
    for (const [position, [code, expected = 'no hint']] of rows.entries()) {
      const {hint = 'no hint'} = errors.find(({file}) => file === `skeleton/${position}.ts`)!;
      expect(hint, code).to.include(expected);
    }
  }

  it('translates Python syntax, and nothing else', () => expectHints(SYNTAX_ERRORS));

  it('translates Python names and habits, and nothing else', () => expectHints(TYPE_ERRORS));
});
