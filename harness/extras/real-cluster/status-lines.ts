/**
 * A running cluster on the terminal: a story whose lines stay, and below it a line a server.
 *
 * Promises: the lines of the servers are drawn again only when they have changed, and no more than
 * a few times a second. Without a terminal they are printed once, when somebody leads; from then on
 * only the story goes on.
 * Read next: story.ts; cluster.ts, which is shown.
 */
import type {ServerId} from '../../raft/messages';
import type {ClusterEvent, ServerView} from './cluster';
import {membershipOf} from './server-status';
import {Story} from './story';
import {findMembers, isSilent, isWith, leaderOf} from './who-leads';
import {WriteRate} from './write-rate';

const LOOK_EVERY_MS = 250;
/** Whoever wants to see the lines of servers that choose no leader sees them after this time. */
const LEADER_WITHIN_MS = 5_000;

const HEADINGS = ['server', 'port', 'pid', 'role', 'term', 'log', 'commitIndex', 'behind'];
const WIDTHS = [8, 7, 9, 11, 6, 17, 13, 8];

export interface Screen {
  readonly columns?: number | undefined;
  write(text: string): unknown;
}

export class StatusLines {
  /** Each group has a story of its own, and servers without a group have one together. */
  private readonly stories = new Map<string | undefined, Story>();
  private readonly rate = new WriteRate();
  private writesASecond = 0;
  private timer: NodeJS.Timeout | undefined;
  /** Before it begins, what servers say is told, and nothing else. */
  private beganAtMs: number | undefined;
  /** What stands on the screen below the story. */
  private drawn = '';
  private hasDrawnOnce = false;
  private isStopping = false;
  /** Rows of the terminal that lines of a person have taken below what was drawn. */
  private typedRows = 0;

  /** @param isLive whether lines may be redrawn in place. */
  constructor(
    private readonly screen: Screen, private readonly view: () => readonly ServerView[],
    private readonly isLive: boolean, private readonly now: () => number = Date.now,
  ) {
  }

  /** Call it once the cluster has started. */
  begin(): void {
    this.beganAtMs = this.now();
    this.stories.clear();
    // Silence is no event, so somebody has to look for it.
    this.timer = setInterval(() => this.look(), LOOK_EVERY_MS);
    this.look();
  }

  /** From here on nobody has to lead: that there is no leader, or no sign of one, is no news. */
  stopping(): void {
    this.isStopping = true;
    this.print('Stopping');
  }

  /** The story stays; there are no servers any more. */
  end(): void {
    clearInterval(this.timer);
    this.screen.write(this.eraser());
    this.drawn = '';
    this.beganAtMs = undefined;
  }

  /** A person has typed a line. It stands below the servers until they are drawn again. */
  typed(line: string): void {
    this.typedRows += this.rowsOf(line);
  }

  /** Something has happened. */
  tell(event: ClusterEvent): void {
    const nowMs = this.now();
    const servers = this.view();
    const group = servers.find(({id}) => id === event.server)?.group;
    this.print(...this.storyOf(group).hear(event, nowMs), ...this.seen(servers, nowMs));
  }

  /** Lines that stay, each with the time of day. */
  print(...lines: readonly string[]): void {
    if (lines.length === 0) return;
    const time = new Date(this.now()).toTimeString().slice(0, 'HH:MM:SS'.length);
    this.screen.write(`${this.eraser()}${lines.map(line => `${time}  ${line}\n`).join('')}`);
    this.drawn = '';
    this.draw();
  }

  /** Returns the lines of the servers as they are now. */
  table(): readonly string[] {
    return tableOf(this.view(), this.now());
  }

  /** Looks for what has changed without an event. */
  look(): void {
    const [servers, nowMs] = [this.view(), this.now()];
    this.writesASecond = this.rate.look(servers, nowMs);
    this.print(...this.seen(servers, nowMs));
    this.draw();
  }

  private seen(servers: readonly ServerView[], nowMs: number): readonly string[] {
    if (this.beganAtMs === undefined || this.isStopping) return [];
    return [...groupsIn(servers)].flatMap(([group, own]) =>
      this.storyOf(group).look(own, nowMs)
        .map(line => (group === undefined ? line : `${group}: ${line}`)));
  }

  private storyOf(group: string | undefined): Story {
    const known = this.stories.get(group);
    if (known !== undefined) return known;
    const story = new Story(this.beganAtMs ?? this.now());
    this.stories.set(group, story);
    return story;
  }

  private draw(): void {
    if (this.beganAtMs === undefined) return;
    if (!this.isLive) return this.drawOnce(this.beganAtMs);
    // A line that is wrapped would be two to go back over; a terminal may not know its width.
    const width = this.screen.columns || Infinity;
    const text = ['', ...tableOf(this.view(), this.now()), `${this.writesASecond} writes a second`]
      .map(line => `${line.slice(0, width)}\n`).join('');
    if (text === this.drawn) return;
    this.screen.write(this.inPlace(text) ?? `${this.eraser()}${text}`);
    this.drawn = text;
  }

  /** Changes the rows one by one, so that a line stays which a person is typing below them. */
  private inPlace(text: string): string | undefined {
    const [before, now] = [this.drawn, text].map(all => all.split('\n').slice(0, -1));
    const rows = before!.reduce((sum, line) => sum + this.rowsOf(line), 0);
    if (this.typedRows > 0 || rows !== now!.length) return undefined;
    return `\u001b7\r\u001b[${rows}A${now!.map(line => `${line}\u001b[K\n`).join('')}\u001b8`;
  }

  /** When all servers follow one, or when it is plain that they do not. */
  private drawOnce(beganAtMs: number): void {
    if (this.hasDrawnOnce) return;
    const servers = this.view();
    const isSettled = [...groupsIn(servers).values()].every(own => {
      const leader = leaderOf(own);
      return own.every(server => isWith(leader, server));
    });
    if (!isSettled && this.now() - beganAtMs < LEADER_WITHIN_MS) return;
    this.hasDrawnOnce = true;
    this.screen.write(tableOf(servers, this.now()).map(line => `${line}\n`).join(''));
  }

  /**
   * Moves to the first of the lines that were drawn, and clears from there on. The cursor may stand
   * anywhere in its line: a terminal shows what is typed, ^C too. A window that was made narrower
   * has wrapped the lines that no longer fit.
   */
  private eraser(): string {
    if (this.drawn === '') return '';
    const drawnRows = this.drawn.split('\n').slice(0, -1)
      .reduce((sum, line) => sum + this.rowsOf(line), 0);
    const rows = drawnRows + this.typedRows;
    this.typedRows = 0;
    return `\r\u001b[${rows}A\u001b[J`;
  }

  private rowsOf(line: string): number {
    return Math.max(1, Math.ceil(line.length / (this.screen.columns || Infinity)));
  }
}

/** Each has a leader of its own. */
function groupsIn(
  servers: readonly ServerView[],
): ReadonlyMap<string | undefined, readonly ServerView[]> {
  return Map.groupBy(servers, server => server.group);
}

/** A line a server, in columns. */
function tableOf(servers: readonly ServerView[], nowMs: number): readonly string[] {
  const members = findMembers(servers);
  const rows = [...groupsIn(servers).values()].flatMap(own => {
    const leader = own.find(({id}) => id === leaderOf(own)?.id);
    return own.map(server =>
      [...cells({server, leader, nowMs}), ...members ? [membershipOf(server.id, members)] : []]);
  });
  return [members ? [...HEADINGS, 'member'] : HEADINGS, ...rows].map(parts =>
    parts.map((part, n) => part.padEnd(WIDTHS[n] ?? 0)).join('').trimEnd());
}

function cells({server, leader, nowMs}: {
  readonly server: ServerView; readonly leader: ServerView | undefined; readonly nowMs: number;
}): readonly string[] {
  const {id, group, address, pid, status} = server;
  const log = status === undefined || status.logTo < status.logFrom ? '-'
    : `${status.logFrom}-${status.logTo}`;
  return [
    group === undefined ? id : `${group} ${id}`, String(address.port),
    pid === null ? '-' : String(pid), roleOf(server, nowMs),
    String(status?.currentTerm ?? '-'), log, String(status?.commitIndex ?? '-'),
    server === leader ? '' : entriesBehind(id, leader),
  ];
}

/** As the leader knows it: a new one knows nothing before it has heard of a follower. */
function entriesBehind(follower: ServerId, leader: ServerView | undefined): string {
  const matchIndex = leader?.status?.matchIndex[follower] ?? 0;
  if (membershipOf(follower, leader?.status?.members) === 'spare') return '-';
  return matchIndex === 0 ? '-' : String(Math.max(0, leader!.status!.logTo - matchIndex));
}

function roleOf(server: ServerView, nowMs: number): string {
  const {pid, isUp, status} = server;
  if (pid === null) return 'down';
  if (!isUp) return 'starting';
  return isSilent(server, nowMs) ? 'silent' : status?.role ?? 'starting';
}
