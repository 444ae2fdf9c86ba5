/** A loose end is only reported if the sentence about it is true. */
import {expect} from 'chai';
import {withParsedFile} from './small-programs';

/** Each line is one member. */
function looseEnds(members: readonly string[], after = ''): string {
  return withParsedFile(['class Server {', ...members, '}', after],
    file => file.looseEnds.map(({kind, name}) => `${kind} ${name}`).join());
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

  it('include a field of a record that the file reads and never fills', () => {
    const PEER = 'const peer = {queue: [], triedAt: -Infinity, isOpen: false}; peer.isOpen = true;';
    const among = (uses: string) => looseEnds([], `${PEER} ${uses}`);
    expect(among('f(peer.triedAt, peer.queue.length);'))
      .to.equal('unfilled queue,unfilled triedAt');
    expect(among('this.peer.triedAt = 1;')).to.equal('');
    expect(among('peer.triedAt = 1; peer.queue.push(1);')).to.equal('');
    expect(among('f(peer.queue);')).to.equal('');
    expect(among('f(peer.triedAt, {...peer, triedAt: 1});')).to.equal('');
    expect(looseEnds([], 'exports.f = () => { return {a: 0, b: 0}; }; x.a = x.b;')).to.equal('');
    expect(looseEnds([], 'const results = {ok: false}; f(results.ok);')).to.equal('');
  });

  it('include the one field of a stored record that nothing reads', () => {
    const among = (uses: string) =>
      looseEnds(['note(to, next, at) { this.sent.set(to, {next, at}); }'], uses);
    expect(among('f(batch.at);')).to.equal('unread next');
    for (const uses of ['f(batch.at, batch.next);', 'const {next, at} = batch;', 'f(batch);']) {
      expect(among(uses), uses).to.equal('');
    }
  });

  it('leave out a public field that other code of the file uses', () => {
    const members = ['n = 0;', 'count() { return this.n; }'];
    expect(looseEnds(members)).to.equal('unfilled n');
    expect(looseEnds(members, 'new Server().n = 1;')).to.equal('');
  });
});
