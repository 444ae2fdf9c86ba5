/**
 * Facts about a run that no server needs to remember, and which no correct run has together.
 *
 * Paper: Figure 3: Election Safety, Leader Completeness, State Machine Safety.
 * Read next: searched-raft.ts.
 */
import type {Json} from '../../../host/json';
import type {LogEntry, ServerId} from '../../../raft/messages';
import type {Role} from '../../../raft/state';
import type {Change} from '../../../search/protocol';
import type {WholeState} from '../cluster/true-reports';

/** Of what a server answers to 'wholeState', what is read here. */
export interface SearchedState extends WholeState {
  readonly role: Role;
  readonly matchIndex: Readonly<Record<ServerId, number>>;
}

type Fact =
  | {
    readonly kind: 'leads'; readonly server: ServerId; readonly term: number;
    readonly log: readonly LogEntry[];
  }
  | {
    readonly kind: 'committed'; readonly index: number; readonly entry: LogEntry;
    /** Of the leader that committed it. */
    readonly inTerm: number;
  }
  | {readonly kind: 'applied'; readonly index: number; readonly entry: LogEntry};

export function factsOf({before, after, effects}: Change): readonly Json[] {
  const was = before.state as object as SearchedState;
  const is = after.state as object as SearchedState;
  const facts: Fact[] = [];
  const {entries: log} = is.log;
  if (is.role === 'leader') {
    if (was.role !== 'leader' || was.currentTerm !== is.currentTerm) {
      facts.push({kind: 'leads', server: after.server, term: is.currentTerm, log});
    }
    for (let index = was.commitIndex + 1; index <= Math.min(is.commitIndex, log.length); index++) {
      facts.push({kind: 'committed', index, entry: log[index - 1]!, inTerm: is.currentTerm});
    }
  }
  for (const effect of effects) {
    if (effect.kind !== 'apply') continue;
    const {index, term, command} = effect;
    facts.push({kind: 'applied', index, entry: {term, command: JSON.parse(command) as Json}});
  }
  return facts as readonly object[] as readonly Json[];
}

export function clash(one: Json, other: Json): boolean {
  const a = one as object as Fact;
  const b = other as object as Fact;
  return contradict(a, b) || contradict(b, a);
}

function contradict(a: Fact, b: Fact): boolean {
  if (a.kind === 'leads' && b.kind === 'leads') return a.term === b.term && a.server !== b.server;
  if (a.kind === 'applied' && b.kind === 'applied') {
    return a.index === b.index && !isSame(a.entry, b.entry);
  }
  return a.kind === 'committed' && b.kind === 'leads' && b.term > a.inTerm &&
    !isSame(a.entry, b.log[a.index - 1]);
}

function isSame(one: LogEntry, other: LogEntry | undefined): boolean {
  return one.term === other?.term && JSON.stringify(one.command) === JSON.stringify(other.command);
}
