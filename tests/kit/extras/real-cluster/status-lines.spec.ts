/**
 * What a person sees of a running cluster, with and without a terminal.
 */
import {expect} from 'chai';
import type {ServerView} from '../../../../harness/extras/real-cluster/cluster';
import {StatusLines} from '../../../../harness/extras/real-cluster/status-lines';
import {WriteRate} from '../../../../harness/extras/real-cluster/write-rate';
import {down, leading, serverView, T0_MS} from './server-view';

const HEADINGS =
  'server  port   pid      role       term  log              commitIndex  behind';
const LEADER = 'S1      7001   101      leader     3     12-41            40';
const FOLLOWER = 'S2      7002   102      follower   3     12-41            40           2';
const DOWN = 'S2      7002   -        down       -     -                -            2';

class Watched {
  text = '';
  views: readonly ServerView[] = [leading(1, {matchIndex: {S2: 39}}), serverView(2)];
  nowMs = T0_MS;
  readonly lines: StatusLines;

  constructor({isLive}: {isLive: boolean}, public columns: number | undefined = undefined) {
    this.lines = new StatusLines(this, () => this.views, isLive, () => this.nowMs);
  }

  write(more: string): void {
    this.text += more;
  }

  /** What was written since the last call. The time of day depends on the zone. */
  get written(): string {
    const {text} = this;
    this.text = '';
    return text.replace(/^(\r\u001b\[\d+A\u001b\[J)?\d\d:\d\d:\d\d /gm, '$1HH:MM:SS ');
  }
}

describe('the lines of a running cluster', () => {
  let watched: Watched;

  afterEach(() => watched.lines.end());

  it('are printed once where nobody watches, and then only what happens', () => {
    watched = new Watched({isLive: false});
    const {lines} = watched;
    lines.tell({kind: 'notice', server: 'S2', line: 'a line was cut off'});
    expect(watched.written).to.equal('HH:MM:SS  S2: a line was cut off\n');
    lines.begin();
    expect(watched.written)
      .to.equal(`HH:MM:SS  S1 leads term 3\n${HEADINGS}\n${LEADER}\n${FOLLOWER}\n`);
    watched.views = [watched.views[0]!, serverView(2, {writes: 7, status: {commitIndex: 41}})];
    lines.tell({kind: 'status', server: 'S2'});
    lines.look();
    expect(watched.written).to.equal('');
    watched.views = [watched.views[0]!, down(2)];
    lines.tell({kind: 'killed', server: 'S2', pid: 102});
    expect(watched.written)
      .to.equal('HH:MM:SS  S2 was killed (process 102), and starts again soon\n');
    lines.end();
    expect(watched.written).to.equal('');
  });

  it('are printed after a while where nobody watches and nobody leads', () => {
    watched = new Watched({isLive: false});
    watched.views = [serverView(1, {status: {leaderId: null}})];
    watched.lines.begin();
    expect(watched.written).to.equal('');
    watched.nowMs += 6_000;
    watched.lines.look();
    expect(watched.written).to.match(/Nobody leads.*\nserver .*\nS1 +7001 +101 +silent/);
  });

  it('say nothing of servers without a leader, or silent ones, once they are being stopped', () => {
    for (const act of ['look', 'tell'] as const) {
      watched = new Watched({isLive: false});
      watched.lines.begin();
      watched.lines.stopping();
      expect(watched.written).to.match(/\nHH:MM:SS {2}Stopping\n$/);
      watched.views = [down(1), serverView(2, {status: {leaderId: null}})];
      watched.nowMs += 60_000;
      if (act === 'look') watched.lines.look();
      else watched.lines.tell({kind: 'status', server: 'S2'});
      expect(watched.written, act).to.equal('');
      watched.lines.end();
    }
  });

  it('are drawn over in place where somebody does, and only when they have changed', () => {
    watched = new Watched({isLive: true});
    const {lines} = watched;
    lines.begin();
    const block = (...servers: string[]): string =>
      `\n${[HEADINGS, ...servers].join('\n')}\n0 writes a second\n`;
    const clear = '\r\u001b[5A\u001b[J';
    expect(watched.written)
      .to.equal(`HH:MM:SS  S1 leads term 3\n${block(LEADER, FOLLOWER)}`);
    lines.tell({kind: 'status', server: 'S1'});
    lines.look();
    expect(watched.written, 'nothing has changed').to.equal('');
    lines.tell({kind: 'log', server: 'S1', line: 'hello'});
    expect(watched.written)
      .to.equal(`${clear}HH:MM:SS  S1  hello\n${block(LEADER, FOLLOWER)}`);
    watched.views = [watched.views[0]!, down(2)];
    lines.look();
    // The cursor is kept where a person may be typing.
    const rows = block(LEADER, DOWN).replaceAll('\n', '\u001b[K\n');
    expect(watched.written).to.equal(`\u001b7\r\u001b[5A${rows}\u001b8`);
    lines.typed('get foo');
    lines.tell({kind: 'log', server: 'S1', line: 'hello'});
    expect(watched.written, 'the typed line goes, too')
      .to.equal(`\r\u001b[6A\u001b[JHH:MM:SS  S1  hello\n${block(LEADER, DOWN)}`);
    lines.end();
    expect(watched.written, 'the story stays, the servers go').to.equal(clear);
  });

  it('fit into 80 columns, and are cut where there are fewer', () => {
    const long = 4_000_000;
    const views = [leading(1, {
      currentTerm: 12_345, logFrom: 1_234_567, logTo: 1_334_567, commitIndex: long,
      matchIndex: {S2: 1_234_567},
    }), serverView(2, {pid: long, status: {role: 'candidate', currentTerm: 12_345}})];
    for (const columns of [80, 40]) {
      watched = new Watched({isLive: true}, columns);
      watched.views = views;
      watched.lines.begin();
      watched.lines.end();
      const lengths = watched.written.split('\n').map(line => line.length);
      expect(Math.max(...lengths), `${columns} columns`).to.be.at.most(columns);
      if (columns === 80) expect(Math.max(...lengths)).to.be.greaterThan(70);
    }
  });

  it('are wiped out whole when the window was made narrower', () => {
    watched = new Watched({isLive: true}, 80);
    watched.lines.begin();
    expect(watched.written).to.include(`${HEADINGS}\n${LEADER}\n${FOLLOWER}\n`);
    watched.columns = 40;
    watched.lines.end();
    // An empty line, three that are wrapped, and the writes a second.
    expect(watched.written).to.equal('\r\u001b[8A\u001b[J');
  });
});

describe('writes a second', () => {
  it('are those of the last two seconds, whichever process has done them', () => {
    const rate = new WriteRate();
    const counted = (pid: number, writes: number): readonly ServerView[] =>
      [serverView(1, {pid, writes}), serverView(2, {writes: 3})];
    const seconds: readonly (readonly [number, readonly ServerView[], number])[] = [
      [0, counted(7, 5_000), 0],
      [1, counted(7, 5_300), 300],
      [2, counted(7, 5_400), 200],
      // Its process is another, which counts from 0.
      [3, counted(8, 20), 60],
      [4, counted(8, 20), 10],
      [5, counted(8, 20), 0],
    ];
    for (const [second, servers, expected] of seconds) {
      expect(rate.look(servers, T0_MS + second * 1_000), `second ${second}`).to.equal(expected);
    }
  });
});
