/** A loose end is only reported if the sentence about it is true. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {ParsedFile} from '../../../harness/host/edits/parsed-file';

/** Each line is one member. The word `private` is only in the written file. */
function looseEnds(members: readonly string[], after = ''): string {
  const lines = ['class Server {', ...members, '}', after];
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-loose-'));
  try {
    const written = path.join(folder, 'a.ts');
    fs.writeFileSync(written, lines.join('\r\n'));
    const mappings = lines.map((_, n) => (n === 0 ? 'AAAA' : 'AACA')).join(';');
    const map = btoa(JSON.stringify({version: 3, sources: ['a.ts'], names: [], mappings}));
    const file = new ParsedFile(written, `${lines.join('\n').replaceAll('private ', '')}\n` +
      `//# sourceMappingURL=data:application/json;base64,${map}`);
    return file.looseEndsAround(file.nodes.find(({type}) => type === 'ClassBody')!)
      .map(({kind, name}) => `${kind} ${name}`).join();
  } finally {
    fs.rmSync(folder, {recursive: true});
  }
}

describe('the loose ends of a class', () => {
  const LIST = ['private list = [];', 'size() { return this.list.length; }'];
  const COUNT = ['private n = 0;', 'count() { return this.n; }'];
  const TIMER = ['private timer;', 'start() { this.timer = setTimeout(f, 1); }'];
  const rows: readonly (readonly [found: string, ...members: string[]])[] = [
    ['uncalled save', 'private save() { this.save(); }'],
    ['', 'save() {}'],
    ['', 'private save() {}', 'start() { setTimeout(this.save, 1); }'],
    ['unfilled n', ...COUNT],
    ['unfilled n', ...COUNT, 'reset() { this.n = 0; }'],
    ['', ...COUNT, 'next() { return {serial: ++this.n}; }'],
    ['', ...COUNT, 'next = () => this.n++;'],
    ['', ...COUNT, 'load(saved) { ({n: this.n} = saved); }'],
    ['', ...COUNT, 'load(saved) { Object.assign(this, saved); }'],
    ['', 'private limit = 3;', 'most() { return this.limit; }'],
    ['', 'private limit = -3;', 'most() { return this.limit; }'],
    ['unfilled list', ...LIST, 'clear() { this.list = []; }'],
    ['', ...LIST, 'add(x) { this.list.splice(0, 0, x); }'],
    ['', ...LIST, 'add(x) { const {list} = this; list.push(x); }'],
    ['', ...LIST, 'add(x) { insert(this.list, x); }'],
    ['unfilled list', ...LIST, 'drop(x) { this.list = this.list.filter(one => one > x); }'],
    ['unread list', LIST[0]!, 'add(x) { this.list.push(x); }', 'clear() { this.list = []; }'],
    ['', LIST[0]!, 'add(x) { return this.list.push(x); }'],
    ['', 'private log = new Log();', 'add(x) { this.log.add(x); }'],
    ['unread n', COUNT[0]!, 'add(x) { this.n += x; }'],
    ['unfilled body', 'private body = new Uint8Array(0);', 'size() { return this.body.length; }'],
    ['unstopped timer', ...TIMER],
    ['', ...TIMER, 'stop() { clearTimeout(this.timer); }'],
    ['', ...TIMER, 'stop() { const {timer} = this; clearTimeout(timer); }'],
    ['unread first', 'private first = 0;', 'begin(n) { this.first = n; }'],
    ['', 'private first = 0;', 'begin(n) { this.first = n; }', 'copy(to) { to.n = this.first; }'],
    ['', 'private first = 0;', 'begin(n) { this.first = n; }', 'has(n) { return n > this.first; }'],
    ['', 'private parts;', 'constructor(parts) { this.parts = parts; }'],
  ];
  for (const [found, ...members] of rows) {
    it(`are ${found || 'none'} in ${members.join(' ')}`, () => {
      expect(looseEnds(members)).to.equal(found);
    });
  }

  it('include a function of the file that nothing calls or exports', () => {
    const helper = 'function help() {}';
    expect(looseEnds([], helper)).to.equal('uncalled help');
    expect(looseEnds(['start() { setTimeout(help, 1); }'], helper)).to.equal('');
    expect(looseEnds([], `${helper} exports.help = help;`)).to.equal('');
  });

  it('leave out a public field that other code of the file uses', () => {
    const members = ['n = 0;', 'count() { return this.n; }'];
    expect(looseEnds(members)).to.equal('unfilled n');
    expect(looseEnds(members, 'new Server().n = 1;')).to.equal('');
  });
});
