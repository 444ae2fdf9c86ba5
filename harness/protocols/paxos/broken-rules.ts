/**
 * The failures of Paxos, in words: what a server did, what came before it, and why it matters.
 *
 * Read next: paxos-rules.ts, which finds them.
 */
import type {BoxId} from '../../host/box';
import {LabFailure} from '../../world/lab-failure';
import type {Fact, FailureParts} from '../../world/lab-failure';
import type {Ballot, Ballots, Learned} from './ballots';

type Told = Pick<FailureParts, 'rule' | 'form' | 'claim' | 'facts' | 'compared'> & {
  readonly why: string; readonly functions: readonly string[];
};

/** What a proposer asks for. */
interface Asked {
  readonly number: number;
  readonly value: string;
}

export class BrokenRules {
  constructor(private readonly ballots: Ballots, private readonly now: () => number) {}

  foreignBallot(box: BoxId, ballot: number): LabFailure {
    const {servers} = this.ballots;
    const first = servers.indexOf(box) + 1;
    const own = [0, 1, 2].map(round => first + round * servers.length).join(', ');
    return this.contract({
      rule: 'own-ballot-numbers',
      claim: `${box} started ballot ${ballot} — with ${servers.length} servers, ${box} may use ` +
        `only the numbers ${own} and so on.`,
      why: 'If two servers could start the same ballot, acceptors would mix up their values.',
      functions: ['startBallot'],
    });
  }

  /** @param crashes how often the server had crashed when it started the ballot first. */
  ballotAgain(box: BoxId, ballot: number, crashes: number): LabFailure {
    return this.contract({
      rule: 'new-ballot-number',
      claim: `${box} started ballot ${ballot} a second time — each ballot needs a new number.`,
      facts: this.crashOf(box, crashes),
      why: 'Acceptors cannot tell the two ballots apart, and the second one may ask for another ' +
        'value.',
      functions: ['startBallot'],
    });
  }

  /** An acceptor does in an earlier ballot what it has promised not to do any more. */
  promise(box: BoxId, does: 'takes part in' | 'accepts the value of', ballot: number): LabFailure {
    const {promised} = this.ballots.acceptor(box);
    const crash = this.crashOf(box, promised.crashes);
    const asked = does === 'takes part in' ? 'handlePrepare' : 'handleAccept';
    const madeBy = promised.byAccepting === true ? 'handleAccept' : 'handlePrepare';
    return this.contract({
      rule: 'keeps-its-promise', form: does,
      claim: `${box} ${does} ballot ${ballot} — it had promised not to take part in any ballot ` +
        `before ballot ${promised.ballot}.`,
      facts: [
        {who: box, atMs: promised.atMs, what: promised.byAccepting === true
          ? `accepted the value of ballot ${promised.ballot}, which is also a promise`
          : `made a promise for ballot ${promised.ballot}`},
        ...crash,
        {who: box, what: `${does} ballot ${ballot}`, atMs: this.now()},
      ],
      why: promised.byAccepting === true
        ? 'An acceptor reports only the latest proposal that it has accepted. Nobody would ever ' +
          'hear of an earlier one that it accepts now.'
        : 'A later proposer picked its value based on what this acceptor had accepted so far. If ' +
          'the acceptor now accepts in an earlier ballot, two values may be chosen.',
      functions: crash.length > 0 ? [madeBy, 'restore']
        : promised.byAccepting === true ? [...new Set([madeBy, asked])] : [asked],
    });
  }

  /** An acceptor keeps to itself what it has accepted. */
  untold(box: BoxId, ballot: number, told: number): LabFailure {
    const {accepted} = this.ballots.acceptor(box);
    const proposal = this.proposal(accepted.ballot);
    const crash = this.crashOf(box, accepted.crashes);
    return this.contract({
      rule: 'tells-what-it-accepted', form: told === 0 ? 'nothing' : 'other',
      claim: `${box} takes part in ballot ${ballot}, and says that it has accepted ` +
        `${told === 0 ? 'nothing' : this.proposal(told)} — it has accepted ${proposal}.`,
      facts: [
        {who: box, what: `accepted ${proposal}`, atMs: accepted.atMs},
        ...crash,
      ],
      why: 'The value may be chosen already. The proposer can only keep it if it hears of it.',
      functions: crash.length > 0 ? ['handleAccept', 'restore'] : ['handlePrepare', 'handleAccept'],
    });
  }

  tooEarly(box: BoxId, {number, promises}: Ballot): LabFailure {
    const {servers} = this.ballots;
    const by = [...promises.keys()].sort();
    const takePart = by.length > 1 ? `only ${by.join(' and ')} take part`
      : `${by.length === 0 ? 'nobody' : `only ${by[0]}`} takes part`;
    return this.contract({
      rule: 'asks-after-promises-of-a-majority', form: `${by.length}`,
      claim: `${box} asks for a value in ballot ${number}, in which ${takePart} — it ` +
        `needs the promises of more than half of ${servers.length} servers.`,
      why: 'Only a majority is sure to include a server that knows about an already chosen value.',
      functions: this.functionsThatHeard(box),
    });
  }

  twoValues(box: BoxId, {number, value, asked}: Ballot, other: string): LabFailure {
    const crash = asked === undefined ? [] : this.crashOf(box, asked.crashes);
    return this.contract({
      rule: 'one-value-in-a-ballot',
      compared: {actual: other, expected: value},
      claim: `${box} asks for "${other}" in ballot ${number}, in which it has asked for ` +
        `"${value}" — a ballot may have only one value.`,
      facts: [{who: box, what: `asked for "${value}"`, atMs: asked?.atMs ?? 0}, ...crash],
      why: 'Some acceptors would accept one value, and some the other.',
      functions: crash.length > 0 ? ['restore', 'receivePromised'] : this.functionsThatHeard(box),
    });
  }

  /** A proposer does not take over what it was told of. */
  overruled(
    box: BoxId, {number, value}: Asked,
    {by, ballot}: {readonly by: BoxId; readonly ballot: Ballot},
  ): LabFailure {
    const {chosen} = this.ballots;
    const promises = [...this.ballots.get(number).promises].map(([who, accepted]): Fact => ({
      who, what: `takes part, and has accepted ${accepted === null ? 'nothing'
        : this.proposal(accepted)}`,
    }));
    return this.contract({
      rule: 'takes-over-accepted-values',
      compared: {actual: value, expected: ballot.value},
      claim: `${box} asks for "${value}" in ballot ${number} — it has to ask for ` +
        `"${ballot.value}", which ${by} has accepted in ballot ${ballot.number}.`,
      facts: promises,
      why: chosen === undefined
        ? 'The value accepted in the latest ballot may be chosen already, and nobody can tell.'
        : `"${chosen.value}" is chosen already: a majority accepted it in ballot ${chosen.number}.`,
      functions: this.functionsThatHeard(box),
    });
  }

  madeUp(box: BoxId, value: string): LabFailure {
    return new LabFailure({
      kind: 'safety', rule: 'value-was-proposed', isOfLastInput: true,
      claim: `Validity is broken: ${box} asks for "${value}", which nobody proposed.`,
    });
  }

  chosenTwice(chosen: Ballot, {number, value}: Asked): LabFailure {
    return new LabFailure({
      kind: 'safety', rule: 'one-value-is-chosen', isOfLastInput: true,
      compared: {actual: value, expected: chosen.value},
      claim: `Agreement is broken: "${chosen.value}" is chosen, and ballot ${number} asks for ` +
        `"${value}".`,
      facts: this.acceptsOf(chosen),
    });
  }

  agreement(first: Learned, second: Learned): LabFailure {
    return new LabFailure({
      kind: 'safety', rule: 'one-value-is-learned', isOfLastInput: true,
      compared: {actual: second.value, expected: first.value},
      claim: `Agreement is broken: ${first.by} learned "${first.value}", and ${second.by} ` +
        `"${second.value}".`,
      facts: [first, second].map(({by: who, value, atMs}) =>
        ({who, what: `learned "${value}"`, atMs})),
    });
  }

  notChosen({by, value}: Learned): LabFailure {
    const {chosen, servers} = this.ballots;
    return this.contract({
      rule: 'learns-what-is-chosen',
      claim: `${by} learned "${value}", which is not chosen — more than half of ` +
        `${servers.length} servers have to accept a value in the same ballot.`,
      facts: this.ballots.all.filter(ballot => ballot.value === value || ballot === chosen)
        .flatMap(ballot => this.acceptsOf(ballot)),
      why: 'Another value can still be chosen, and then two servers have learned different ones.',
      functions: ['receiveAccepted', 'handleLearn'],
    });
  }

  /** Functions of a proposer that were told something: it may have forgotten much at a refusal. */
  private functionsThatHeard(proposer: BoxId): readonly string[] {
    return ['receivePromised', ...this.ballots.refused.has(proposer) ? ['receiveRefused'] : []];
  }

  private contract({why, functions, ...parts}: Told): LabFailure {
    const crashed = parts.facts?.some(({what}) => what === 'crashed') === true;
    return new LabFailure({
      kind: 'contract', isOfLastInput: true, ...parts,
      ...crashed ? {hint: 'What was appended and synced before the crash? What does restore read?'}
        : {},
      why: {source: sourceOf(functions), text: why},
      functions: functions.map(name => `paxos/paxos.${name}`),
    });
  }

  /** `"tea" in ballot 4`. */
  private proposal(number: number): string {
    return `"${this.ballots.get(number).value}" in ballot ${number}`;
  }

  private acceptsOf({number, value, accepts}: Ballot): readonly Fact[] {
    return [...accepts].map(([who, atMs]) =>
      ({who, what: `accepted "${value}" in ballot ${number}`, atMs}));
  }

  /** Whether a server may have forgotten what it did when it had crashed so often. */
  private crashOf(box: BoxId, before: number): readonly Fact[] {
    const {crashes, crashedAtMs} = this.ballots.acceptor(box);
    return crashes === before ? [] : [{who: box, what: 'crashed', atMs: crashedAtMs}];
  }
}

/** The part that a server played. */
function sourceOf(functions: readonly string[]): string {
  const isAcceptor = functions.some(name => ['handlePrepare', 'handleAccept'].includes(name));
  return isAcceptor ? 'the acceptor' : 'the proposer';
}
