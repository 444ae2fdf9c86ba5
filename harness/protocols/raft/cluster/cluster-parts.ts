/**
 * What a cluster is made of: its servers, and what each has before its first boot.
 *
 * Paper: Figure 7, as tests draw logs: position is index, and number is term.
 * Read next: cluster.ts.
 */
import type {BoxSpec} from '../../../host/box';
import type {Command, LogEntry, ServerId} from '../../../raft/messages';
import type {Settings} from '../../../raft/raft-server';
import type {ClockSetting} from '../../../world/drifting-clock';
import type {World} from '../../../world/world';
import type {RaftWatch} from './raft-watch';

export interface ClusterParts {
  readonly world: World;
  readonly watch: RaftWatch;
  readonly servers: readonly ServerId[];
  readonly settings: Settings;
  /** Whether servers act by themselves: from lab 6 on. */
  readonly isTimed?: boolean;
  /** Whether clients send requests. The test cannot see which of their reads are waiting. */
  readonly hasClients?: boolean;
  /** The file whose `boot` makes a server, and its import table. */
  specOf(server: ServerId): BoxSpec;
  readonly initial: Readonly<Record<ServerId, InitialServer>>;
}

/** What a server has before its first boot, on its disk above all: how tables set the scene. */
export interface InitialServer {
  /** Terms in order, as Figure 7 draws a log: '1 1 2'. */
  readonly log?: string;
  /** Defaults to the term of the last entry. */
  readonly currentTerm?: number;
  readonly votedFor?: ServerId | null;
  /** Its clock's rate, and how far ahead it is from the start; a true clock if absent. */
  readonly clock?: ClockSetting;
}

/** The command a drawn log holds at an index: the same wherever index and term are the same. */
export function drawnCommand(index: number, term: number): Command {
  return `${index}/${term}`;
}

/** '1 1 2' as entries. */
export function entriesOf(drawn: string): LogEntry[] {
  return drawn.split(' ').filter(term => term !== '')
    .map((term, n) => ({term: Number(term), command: drawnCommand(n + 1, Number(term))}));
}

/** The records of an initial disk, in the form the given half writes them. */
export function diskOf(initial: InitialServer | undefined): object[] {
  const {log, currentTerm, votedFor} = initial ?? {};
  if (log === undefined && currentTerm === undefined && votedFor === undefined) return [];
  const entries = entriesOf(log ?? '');
  return [
    {currentTerm: currentTerm ?? entries.at(-1)?.term ?? 0, votedFor: votedFor ?? null},
    ...(entries.length === 0 ? [] : [{from: 1, entries}]),
  ];
}
