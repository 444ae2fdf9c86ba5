/**
 * The parts of a failure that a card shows beside its claim. The site and graded pages share them.
 *
 * Read next: site/engine/problem-cards.ts; instructor/reports/html/student/problem-card.ts.
 */
import type {Fact, FailureParts} from '../world/lab-failure';

/**
 * A failure stores a place as 'name (file:line)', or as 'file:line' if it has no name. A program in
 * another language names its files without 'skeleton/'.
 */
const PLACE = /^(?:(.*) \()?(skeleton\/[^:]+|[\w./-]+\.(?![cm]?[jt]s:)\w+):(\d+)/;
const PLACES_MAX = 3;
/** A sentence of a failure has code between backticks. */
export const QUOTED_CODE = /(?<=^|\s)`([^`$]+)`/;

export interface CodePlace {
  readonly name: string;
  readonly file: string;
  readonly line: number;
}

export interface FailureCard {
  readonly why?: FailureParts['why'];
  readonly cause?: string | undefined;
  readonly hint?: string | undefined;
  readonly facts: readonly Fact[];
  /** This code shows the failure without a test. */
  readonly snippet?: string | undefined;
  /** The most likely place comes first. */
  readonly places: readonly CodePlace[];
}

export function describeCard(parts: FailureParts): FailureCard {
  const {why, hint, origin, code, facts = [], stack = [], places = []} = parts;
  return {
    why, hint, facts,
    cause: origin?.text,
    snippet: code?.join('\n') || undefined,
    places: readPlaces([...places, ...stack]),
  };
}

/** Returns the first few functions that these texts name. */
export function readPlaces(texts: readonly string[]): readonly CodePlace[] {
  const places: CodePlace[] = [];
  for (const text of texts) {
    const [, fullName, file, line] = PLACE.exec(text) ?? [];
    if (file === undefined) continue;
    // 'async Election.onVote' becomes 'onVote'.
    const name = fullName?.split(/[. ]/).at(-1) ?? `line ${line}`;
    const place = {name, file, line: Number(line)};
    if (!places.some(known => isSameFunction(known, place))) places.push(place);
  }
  return places.slice(0, PLACES_MAX);
}

/** A suspect has the first line of its function, but a stack has the line that threw. */
export function refineSuspects(
  suspects: readonly CodePlace[], places: readonly CodePlace[],
): readonly CodePlace[] {
  return suspects.map(suspect => places.find(place => isSameFunction(place, suspect)) ?? suspect);
}

/** A claim may name its rule after a dash. The second part is '' if it does not. */
export function splitClaim(claim: string): readonly [event: string, rule: string] {
  const dashAt = claim.lastIndexOf(' — ');
  return dashAt === -1 ? [claim, ''] : [claim.slice(0, dashAt), claim.slice(dashAt)];
}

function isSameFunction(first: CodePlace, second: CodePlace): boolean {
  return first.name === second.name && first.file === second.file;
}
