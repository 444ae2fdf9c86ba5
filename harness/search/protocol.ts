/**
 * What the search has to be told of a protocol. It knows nothing else of it.
 *
 * Promises: everything here is plain JSON, so that a state can be hashed, renamed and compared.
 * Names of servers stand alone, as a text or as a key ('S1'): the search renames them to find out
 * which states are the same but for the names.
 * Read next: search.ts; docs/own-lab.md, for who answers all of this.
 */
import type {BoxId, BoxSpec, Effect, Input, WireText} from '../host/box';
import type {Json} from '../host/json';

/** Something that happens to one server. */
export type Act =
  | {
    readonly kind: 'receive'; readonly server: BoxId;
    readonly from: BoxId; readonly message: WireText;
  }
  | {
    readonly kind: 'call'; readonly server: BoxId;
    readonly method: string; readonly arguments: WireText;
  }
  /** A crash between two inputs, and a boot with what the disk holds. */
  | {readonly kind: 'restart'; readonly server: BoxId};

/** One act and what came of it, as a world would see it. */
export interface Step {
  readonly act: Act | {readonly kind: 'boot'; readonly server: BoxId};
  readonly input: Input;
  readonly effects: readonly Effect[];
}

/** A server between two inputs. */
export interface ServerState {
  readonly server: BoxId;
  /** What the protocol made of its answer to `inspect`. */
  readonly state: Json;
  /** Its disk's records, made as short as the protocol can. */
  readonly disk: readonly WireText[];
}

/** One server's step. */
export interface Change extends Pick<Step, 'act' | 'effects'> {
  readonly before: ServerState;
  readonly after: ServerState;
}

/** Acts of which a search has only so many. */
export interface Bound {
  /** 'elections'. */
  readonly name: string;
  readonly most: number;
}

/**
 * A search that goes straight for a state which lies too deep for one that looks everywhere.
 *
 * Each stage begins where the one before has reached its goal, and nowhere else. The last one has
 * none: it looks at all that can follow.
 */
export interface Stage {
  /** 'a leader of two that wrote at one place'; absent in the last one. */
  readonly goal?: string;
  /** How many acts of each bound there may have been by its end, all stages together. */
  readonly most: readonly number[];
  isReached?(servers: readonly ServerState[]): boolean;
}

export interface Protocol {
  readonly servers: readonly BoxId[];
  /** Servers that do the same, whatever they are called, stand together. Absent: all of them do. */
  readonly kinds?: readonly (readonly BoxId[])[];
  /** What messages may do, in words; absent: 'lost, doubled and in any order'. */
  readonly mail?: string;
  /** JSON text, the same for all boxes. */
  readonly settings: WireText;
  readonly bounds: readonly Bound[];
  /** Goals that a search has to reach, or it has shown nothing. */
  readonly goals: readonly string[];
  readonly stages?: readonly Stage[];
  specOf(server: BoxId): BoxSpec;
  /** What is on a server's disk when it boots for the first time. */
  firstDisk(server: BoxId): readonly WireText[];
  /** The call that a server answers with all that decides what it does next. */
  readonly inspect: string;
  /** The same without counters and without any order that means nothing. */
  stateOf(inspected: Json): Json;
  /** Records that say the same as these. */
  shortened(disk: readonly WireText[]): readonly WireText[];
  /**
   * The act number `nth` of a bounded kind (0 is the first), if this server can do it now.
   * @param bound its position in `bounds`.
   */
  bounded(server: ServerState, bound: number, nth: number): Act | undefined;
  /** What this server may do at any time, as often as it likes. */
  free(server: ServerState): readonly Act[];
  /** What later rules have to know of a step, though no server remembers it. */
  factsOf(change: Change): readonly Json[];
  /** Whether no correct run has both of these facts. */
  clash(one: Json, other: Json): boolean;
  goalsOf(change: Change): readonly string[];
  /** A number that only grows as a server goes on: its term. */
  ageOf(server: ServerState): number;
  /** From which age on a message probably tells its receiver nothing any more. */
  outdatedFrom(message: Json): number;
  /** Holds a run against the protocol's rules, and says whether it breaks one. */
  breaksRule(steps: readonly Step[]): boolean;
}
