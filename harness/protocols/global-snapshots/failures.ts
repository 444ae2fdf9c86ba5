/**
 * What a student reads when a rule of lab 8 breaks: both sides, and when each server was reached.
 *
 * Read next: rules.ts, which finds it.
 */
import type {Part} from '#solution/global-snapshots/snapshots';
import type {BoxId, Input} from '../../host/box';
import {LabFailure} from '../../world/lab-failure';
import type {Comparison, Fact, RuleId} from '../../world/lab-failure';
import type {Cut, TokensSent, Truth} from './truth';
import {LEFT_OVER, listed, tokens} from './words';

const MESSAGES_SHOWN = 5;

const WHY = {
  cut: 'A snapshot holds each token once: with the server that had it at its cut, or on the link ' +
    'that it was on. The cut of a server is the moment at which the snapshot reaches it.',
  marker: 'A marker separates what was sent before the snapshot from what was sent after it. ' +
    'That works if there is one on each link, and if nothing overtakes it.',
  tokens: 'Servers go on as if there were no snapshot. A token that is lost here is missing from ' +
    'every later snapshot.',
} as const;

interface Told {
  /** The one that the claim is about. */
  readonly snapshot?: string;
  readonly rule: RuleId;
  readonly form?: string;
  readonly found?: string;
  readonly claim: string;
  readonly why: keyof typeof WHY;
  readonly facts?: readonly Fact[];
  readonly compared?: Comparison;
  readonly hint?: string | undefined;
  /** The functions to look at. */
  readonly rules?: readonly string[];
}

export class Failures {
  constructor(private readonly truth: Truth, private readonly now: () => number) {}

  tokens(server: BoxId, said: number, input: Input): never {
    const has = this.truth.tokensOf(server);
    const got = input.kind !== 'receive' ? [] : [{
      who: server, what: `handled a message from ${input.from}`, atMs: this.now(),
    }];
    return this.fail({
      rule: 'no-token-is-lost',
      compared: {actual: said, expected: has},
      claim: `${server} says that it has ${tokens(said)} — after everything that it sent and ` +
        `received, it must have ${has}.`,
      facts: got, why: 'tokens', rules: ['receiveToken'],
      hint: 'What happens to the tokens in a message while a snapshot is being taken?',
    });
  }

  lateMarker(snapshot: string, from: BoxId, to: BoxId): never {
    return this.fail({
      snapshot,
      rule: 'marker-comes-first', form: snapshot,
      claim: `${from} sent tokens to ${to} before the marker of snapshot ${snapshot} — the ` +
        'marker must come first.',
      facts: [this.reached(snapshot, from)],
      why: 'marker', rules: ['startSnapshot', 'receiveMarker'],
    });
  }

  unknownMarker(snapshot: string, from: BoxId): never {
    return this.fail({
      snapshot,
      rule: 'marker-of-a-known-snapshot', form: snapshot,
      claim: `${from} sent a marker of snapshot ${snapshot} — that snapshot has not reached it.`,
      why: 'marker',
    });
  }

  secondMarker(snapshot: string, from: BoxId, to: BoxId): never {
    return this.fail({
      snapshot,
      rule: 'one-marker-on-a-link', form: snapshot,
      claim: `${from} sent the marker of snapshot ${snapshot} to ${to} twice — it must send only ` +
        'one per link.',
      facts: [this.reached(snapshot, from)], why: 'marker',
      hint: 'Which of the markers that arrive makes a server send its own?',
    });
  }

  unknownPart(snapshot: string, server: BoxId): never {
    return this.fail({
      snapshot,
      rule: 'part-of-a-known-snapshot', form: snapshot,
      claim: `${server} finished snapshot ${snapshot} — that snapshot has not reached it.`,
      why: 'cut',
    });
  }

  secondPart(snapshot: string, server: BoxId): never {
    return this.fail({
      snapshot,
      rule: 'one-part-of-a-server', form: snapshot,
      claim: `${server} finished snapshot ${snapshot} twice — it may finish only once.`,
      facts: [this.reached(snapshot, server)], why: 'cut',
    });
  }

  tooEarly(snapshot: string, server: BoxId, open: BoxId): never {
    return this.fail({
      snapshot,
      rule: 'part-waits-for-all-markers', form: snapshot,
      claim: `${server} finished snapshot ${snapshot} without the marker from ${open} — tokens ` +
        'may still be under way on that link.',
      facts: [this.reached(snapshot, server)], why: 'cut',
      hint: this.truth.hadMany
        ? 'Several snapshots are being taken. To which of them does a marker belong?'
        : this.truth.partBefore(snapshot, server) !== undefined ? LEFT_OVER
        : 'Which links does a marker apply to: all incoming links, or only the one that it ' +
          'arrived on?',
    });
  }

  partTokens(snapshot: string, server: BoxId, part: Part): never {
    const cut = this.truth.cutOf(snapshot, server)!;
    const arrived = [...cut.underWay.values()].flat().reduce((sum, {count}) => sum + count, 0);
    const isLater = part.tokens === this.truth.tokensOf(server) ||
      part.tokens === cut.tokens + arrived;
    return this.fail({
      snapshot,
      rule: 'part-has-its-tokens-at-the-cut', form: snapshot,
      compared: {actual: part.tokens, expected: cut.tokens},
      claim: `Snapshot ${snapshot} says that ${server} had ${tokens(part.tokens)} — it had ` +
        `${cut.tokens} when the snapshot reached it.`,
      facts: [this.reached(snapshot, server), {
        who: server, what: `finished, and had ${tokens(this.truth.tokensOf(server))}`,
        atMs: this.now(),
      }],
      why: 'cut',
      hint: this.truth.partBefore(snapshot, server)?.tokens === part.tokens ? LEFT_OVER
        : isLater ? 'At which moment does your code look at the tokens that it records?'
        : undefined,
    });
  }

  underWay(snapshot: string, {from, to}: {from: BoxId; to: BoxId}, part: Part): never {
    const cut = this.truth.cutOf(snapshot, to)!;
    const counts = (cut.underWay.get(from) ?? []).map(({count}) => count);
    const recorded = part.underWay[from] ?? [];
    const isShared = isOneListForAll(part, cut, from);
    const madeBy = cut.by === null ? 'startSnapshot' : 'receiveMarker';
    return this.fail({
      snapshot,
      rule: 'part-has-what-was-under-way', form: counts.length === 0 ? 'nothing was' : 'some were',
      found: `${snapshot} has ${recorded.length === 0 ? 'nothing' : 'some'}`,
      compared: {actual: recorded, expected: counts},
      claim: `Snapshot ${snapshot} records ${listed(recorded)} as under way from ${from} to ` +
        `${to} — it must record ${listed(counts)}.`,
      facts: [
        this.reached(snapshot, from), this.reached(snapshot, to),
        ...this.messagesAround(cut, from, to),
      ],
      why: 'cut', rules: isShared ? [madeBy, 'receiveToken'] : ['receiveToken', 'receiveMarker'],
      hint: isShared ? 'All links have the same record. Does each get an array of its own?'
        : isLeftOver(recorded, counts, this.truth.partBefore(snapshot, to)?.underWay[from])
        ? LEFT_OVER : cut.by === from && !this.truth.hadMany
        ? 'This link brought the first marker. What can still be under way on it?'
        : hintFor(recorded, counts, this.truth.hadMany),
    });
  }

  /** The last ones that had arrived by now. */
  private messagesAround(cut: Cut, from: BoxId, to: BoxId): readonly Fact[] {
    const hasArrived = (sent: TokensSent): sent is Required<TokensSent> =>
      sent.arrivedAtMs !== undefined;
    return this.truth.sentOver(from, to).filter(hasArrived).slice(-MESSAGES_SHOWN)
      .map(sent => ({
        who: `${from} → ${to}`,
        what: `${tokens(sent.count)} arrived, sent at t=${sent.sentAtMs}ms` +
          (cut.underWay.get(from)?.includes(sent) === true ? ': under way' : ''),
        atMs: sent.arrivedAtMs,
      }));
  }

  private reached(snapshot: string, server: BoxId): Fact {
    const {by, atMs} = this.truth.cutOf(snapshot, server)!;
    const what = by === null ? `began snapshot ${snapshot}`
      : `joined snapshot ${snapshot} on the marker from ${by}`;
    return {who: server, what, atMs};
  }

  private fail(
    {snapshot, facts = [], why, hint, rules = ['receiveMarker'], ...told}: Told,
  ): never {
    this.truth.blamed = snapshot;
    throw new LabFailure({
      kind: 'contract', ...told, isOfLastInput: true,
      facts: facts.toSorted((one, other) => (one.atMs ?? 0) - (other.atMs ?? 0)),
      why: {source: 'labs/8-global-snapshots/README.md, "Before you start"', text: WHY[why]},
      functions: rules.map(rule => `global-snapshots/snapshots.${rule}`),
      ...hint === undefined ? {} : {hint},
    });
  }
}

/** Checks whether a link's record has another link's messages, and all records are equal. */
function isOneListForAll({underWay}: Part, cut: Cut, from: BoxId): boolean {
  const records = Object.values(underWay);
  const allCount = [...cut.underWay.values()].flat().length;
  const ownCount = cut.underWay.get(from)?.length ?? 0;
  return records.length > 1 && ownCount < allCount && underWay[from]?.length === allCount &&
    records.every(record => String(record) === String(underWay[from]));
}

/** Whether a record begins with that of the snapshot before. */
function isLeftOver(
  recorded: readonly number[], counts: readonly number[], before: readonly number[] = [],
): boolean {
  return before.length > 0 && String(recorded) === String([...before, ...counts]);
}

function hintFor(
  recorded: readonly number[], counts: readonly number[], areMany: boolean,
): string {
  const sum = counts.reduce((all, count) => all + count, 0);
  if (counts.length > 1 && recorded.length === 1 && recorded[0] === sum) {
    return 'A record has one count for each message. What does yours have?';
  }
  if (recorded.length > counts.length) {
    return areMany ? 'Which fields of its memory do the snapshots share, and which does each ' +
      'keep separately?'
      : 'When does the recording of a link begin, and what ends it?';
  }
  if (recorded.length < counts.length) {
    return areMany ? 'Several snapshots are being taken. To which of them does a message belong?'
      : 'What does your code do with a message that comes before the marker of its link?';
  }
  return 'In which order did they arrive?';
}
