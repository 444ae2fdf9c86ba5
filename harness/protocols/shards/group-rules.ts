/**
 * Rules for the answers of groups.
 *
 * - A shard is served by one group at a time, and by that one always.
 * - A command is done once, and finds all that was done before, wherever that was.
 * - A repeated `get` may be answered with its first outcome, or with the current value.
 * - Every mover is told the same of a shard that is frozen, until it is dropped.
 * Read next: ledger.ts, for what was done; mover-rules.ts.
 */
import type {Asked, Answered, Question} from '../../guests/shards/messages';
import type {BoxId} from '../../host/box';
import {kvModel} from '../../linearizability/kv-model';
import type {KvOutcome} from '../../raft/kv-messages';
import {EVERY_RULE, LabFailure} from '../../world/lab-failure';
import type {Fact, FailureParts, RuleId} from '../../world/lab-failure';
import type {DoneCommand, Ledger, LedgerShard, RepeatedWrite} from './ledger';

type AnswerTo<Type extends Answered['type']> = Extract<Answered, {readonly type: Type}>;
type Do = Extract<Question, {readonly type: 'Do'}>;
type Ordered = Extract<Question, {readonly type: 'Freeze' | 'Install' | 'Drop'}>;

const OTHER_DATA = 'other data';

interface Broken {
  readonly rule: RuleId;
  readonly kind?: FailureParts['kind'];
  readonly compared?: FailureParts['compared'];
  readonly form?: string;
  readonly claim: string;
  readonly facts: readonly Fact[];
  readonly why: string;
  /** Functions of the group that may owe it. */
  readonly functions: readonly string[];
}

/** A command that arrived again, and the group's answer to it. */
interface Repeat<Before = DoneCommand> {
  readonly asked: Do;
  readonly before: Before;
  readonly outcome: KvOutcome;
}

function wasAnswered(done: DoneCommand | undefined, outcome: KvOutcome): boolean {
  return done !== undefined && (done.outcome === outcome || done.reread?.has(outcome) === true);
}

export class GroupRules {
  constructor(private readonly ledger: Ledger, private readonly isChecked = EVERY_RULE) {}

  /** A group has answered what it was asked. */
  answered(group: BoxId, asked: Asked, answer: Answered): void {
    if (!('shard' in asked)) return;
    const shard = this.ledger.shards[asked.shard]!;
    if (asked.type === 'Do' && answer.type === 'Done') {
      this.judgeCommand(group, shard, asked, answer);
    }
    if (asked.type === 'Freeze' && answer.type === 'Frozen') {
      this.judgeFreeze(group, shard, asked, answer);
    }
    if (asked.type === 'Install') this.install(group, shard, asked);
    if (asked.type === 'Drop') this.drop(group, shard, asked);
  }

  private judgeCommand(
    group: BoxId, shard: LedgerShard, asked: Do, answer: AnswerTo<'Done'>,
  ): void {
    const {ledger} = this;
    const {session, operation} = asked;
    const told = kvModel.describeInput(operation);
    const before = ledger.doneBefore(shard, asked);
    if (shard.holder !== group) {
      // To repeat what it has answered is no new work.
      const isRepeated = before === 'earlier' || answer.ok && wasAnswered(before, answer.outcome);
      if (answer.ok && !isRepeated) this.refuseSecondGroup(group, shard, told);
      return;
    }
    if (!answer.ok) this.refuseRefusal(group, shard, told);
    shard.isServedSinceArrival = true;
    const {outcome} = answer;
    if (before !== undefined) return this.judgeRepeat(group, shard, {asked, before, outcome});
    const value = ledger.valueOf(shard, operation.key);
    if (ledger.perform(shard, group, {session, operation, outcome})) return;
    const found = `${group} answers ${told} with ${JSON.stringify(outcome)}, though the value of ` +
      `this key was ${value}`;
    const repeat = ledger.repeatBehind(shard, operation, outcome);
    // A late request of a mover can bring an old value back, too.
    if (repeat !== undefined && !shard.late.has(group)) {
      this.refuseSecondEffect(group, shard, {repeat, found, told});
    }
    const hasMoved = shard.from !== null;
    this.refuse({
      rule: 'finds-what-was-done', form: hasMoved ? 'after a move' : 'without a move',
      claim: `${found} — an acknowledged write must not be lost`,
      facts: [...this.wayOf(shard, group), this.now(group, `answered ${told}`)],
      why: 'A client was told that the write was done. Later reads must see it, whichever group ' +
        'serves the shard now.',
      functions: hasMoved ? this.behind(shard, group, 'handleCommand', 'freeze', 'install')
        : ['handleCommand', 'startGroup'],
    });
  }

  private judgeRepeat(
    group: BoxId, shard: LedgerShard, {asked, before, outcome}: Repeat<DoneCommand | 'earlier'>,
  ): void {
    const {ledger} = this;
    const {session, operation} = asked;
    ledger.noteRepeat(shard, operation, this.now(group, `was asked again for command ` +
      `${session!.serial} of ${session!.clientId}: ${kvModel.describeInput(operation)}`));
    if (before === 'earlier') return;
    if (operation.op === 'get' && ledger.isCurrent(shard, operation.key, outcome)) {
      before.reread?.add(outcome);
    }
    if (wasAnswered(before, outcome)) return;
    this.refuseSecondOutcome(group, shard, {asked, before, outcome});
  }

  private refuseSecondEffect(
    group: BoxId, shard: LedgerShard,
    {repeat: {operation, fact}, found, told}: {
      readonly repeat: RepeatedWrite; readonly found: string; readonly told: string;
    },
  ): never {
    this.refuse({
      rule: 'repeat-changes-nothing',
      claim: `${found}: it has done ${kvModel.describeInput(operation)} a second time — a ` +
        'command must be performed only once',
      facts: [...this.wayOf(shard, group), fact, this.now(group, `answered ${told}`)],
      why: 'Every write needs its session, even set and delete. Repeating a write undoes what ' +
        'was written in between.',
      functions: ['handleCommand', ...shard.from === null ? [] : ['freeze', 'install']],
    });
  }

  private refuseSecondOutcome(
    group: BoxId, shard: LedgerShard, {asked: {session, operation}, before, outcome}: Repeat,
  ): never {
    const told = kvModel.describeInput(operation);
    const command = `command ${before.serial} of ${session?.clientId ?? ''}`;
    const isSameGroup = before.group === group;
    this.refuse({
      rule: 'command-done-once', form: isSameGroup ? 'same group' : 'other group',
      compared: {actual: outcome, expected: before.outcome},
      claim: `${group} answers ${told} with ${JSON.stringify(outcome)}, but its earlier answer ` +
        `to the same command was ${JSON.stringify(before.outcome)} — a command must be performed ` +
        'only once',
      facts: [
        {who: before.group, what: `did ${command}: ${told}`, atMs: before.atMs},
        ...this.wayOf(shard, group), this.now(group, `was asked for ${command} again`),
      ],
      why: 'A client asks again if no answer comes. The first answer belongs to the shard, and ' +
        'moves with it.',
      functions: this.behind(shard, group, 'handleCommand', ...isSameGroup ? []
        : ['freeze', 'install']),
    });
  }

  private refuseSecondGroup(group: BoxId, shard: LedgerShard, told: string): never {
    const {holder, from} = shard;
    const now = holder === null ? 'is on its way' : `is served by ${holder}`;
    const hasLeft = from === group;
    this.refuse({
      kind: 'safety', rule: 'one-group-serves', form: hasLeft ? 'has left' : 'never came',
      claim: `${group} carries out a command for shard ${shard.shard}, which ${now} — only one ` +
        'group may serve a shard at a time',
      facts: [...this.wayOf(shard, group), this.now(group, `carried out ${told}`)],
      why: 'The next group never learns what the old group does after the handover.',
      functions: this.behind(shard, group, 'handleCommand', ...hasLeft ? ['freeze']
        : ['install', 'startGroup']),
    });
  }

  private refuseRefusal(group: BoxId, shard: LedgerShard, told: string): never {
    const hasCome = shard.from !== null;
    const form = hasCome ? 'has come' : 'from the beginning';
    // A late request is to blame only if it can have undone a correct install.
    const late = shard.late.get(group);
    const isAfterLate = late !== undefined &&
      (late.order !== 'install' || shard.isServedSinceArrival);
    this.refuse({
      rule: 'shard-is-served', form: isAfterLate ? 'after a late request' : form,
      claim: `${group} refuses a command for shard ${shard.shard}, which it serves — a shard ` +
        'must be served from when it arrives until it is frozen',
      facts: [...this.wayOf(shard, group), this.now(group, `refused ${told}`)],
      why: 'No other group has this shard, so clients keep retrying without success.',
      functions: hasCome && !isAfterLate && !shard.isServedSinceArrival
        ? ['install', 'startGroup', 'handleCommand']
        : this.behind(shard, group, 'handleCommand', hasCome ? 'install' : 'startGroup'),
    });
  }

  private judgeFreeze(
    group: BoxId, shard: LedgerShard, asked: Ordered, {data}: AnswerTo<'Frozen'>,
  ): void {
    const {number} = asked;
    const name = `shard ${shard.shard}`;
    const isFirst = shard.holder === group && number > shard.number;
    const hasArrived = shard.from !== null;
    if (isFirst) {
      Object.assign(shard, {
        holder: null, number, from: group, frozenAtMs: this.ledger.now(), isKept: true,
        handedOver: [JSON.stringify(data)], isServedSinceArrival: false,
      });
      shard.late.delete(group);
    }
    const isKept = shard.from === group && shard.number === number && shard.isKept;
    if (!isKept) {
      if (data !== null) this.refuseLateFreeze(group, shard, number);
      this.comesLate(group, shard, asked);
      return;
    }
    if (data !== null && this.acceptsData(shard, JSON.stringify(data))) return;
    const facts = isFirst ? [] : this.wayOf(shard, group);
    const formOfNothing = isFirst ? 'first' : 'again';
    this.refuse({
      rule: 'same-answer-to-each-mover', form: data === null ? formOfNothing : OTHER_DATA,
      claim: data === null
        ? `${group} hands over nothing for ${name}, although it has that shard — a mover must ` +
          'get everything that the next group needs'
        : `${group} hands over different data for ${name} than the first time — every mover must ` +
          'get the same data',
      facts: [
        ...facts, this.now(group, `was asked to freeze ${name} for configuration ${number}`),
      ],
      why: 'The first answer may be lost, or its mover may crash. Whoever asks next has to ' +
        'finish the work.',
      functions: this.behind(shard, group, 'freeze',
        ...isFirst ? [hasArrived ? 'install' : 'startGroup'] : []),
    });
  }

  /** The data is opaque. If it lacks a value or a session, the next group's answers show that. */
  private acceptsData(shard: LedgerShard, data: string): boolean {
    if (shard.handedOver.includes(data)) return true;
    shard.handedOver = [...shard.handedOver, data];
    return !this.isChecked('same-answer-to-each-mover', OTHER_DATA);
  }

  private refuseLateFreeze(group: BoxId, shard: LedgerShard, number: number): void {
    const name = `shard ${shard.shard}`;
    const isDropped = shard.from === group && shard.number === number;
    if (isDropped && !this.isChecked('late-movers-get-nothing', 'dropped')) return;
    const over = shard.from === null ? 'that configuration does not move the shard'
      : `that request is stale: the shard has moved for configuration ${shard.number}`;
    this.refuse({
      rule: 'late-movers-get-nothing', form: isDropped ? 'dropped' : 'late',
      claim: `${group} hands over ${name} for configuration ${number} — ` +
        `${isDropped
        ? 'it was dropped, so there is nothing to hand over' : over}`,
      facts: [
        ...this.wayOf(shard, group),
        this.now(group, `was asked to freeze ${name} for configuration ${number}`),
      ],
      why: 'A request may be delayed for a long time. Its configuration number tells a group ' +
        'that it is stale.',
      functions: isDropped ? ['drop', 'freeze']
        : ['freeze', shard.holder === group ? 'install' : 'drop'],
    });
  }

  private install(group: BoxId, shard: LedgerShard, order: Ordered): void {
    if (shard.holder !== null || order.number !== shard.number) {
      return this.comesLate(group, shard, order);
    }
    shard.holder = group;
    shard.late.delete(group);
  }

  private drop(group: BoxId, shard: LedgerShard, order: Ordered): void {
    if (shard.from !== group || order.number !== shard.number || shard.holder === null) {
      this.comesLate(group, shard, order);
    } else shard.isKept = false;
  }

  /** It must change nothing. If something is wrong later, this may have been the reason. */
  private comesLate(group: BoxId, shard: LedgerShard, {type, number}: Ordered): void {
    const order = type.toLowerCase() as 'freeze' | 'install' | 'drop';
    const again = number === shard.number && type === 'Install' ? 'again' : 'late';
    shard.late.set(group, {
      order,
      fact: this.now(group, `was asked to ${order} shard ${shard.shard} for configuration ` +
        `${number}, ${again}`),
    });
  }

  /** Functions that may owe it: what has come late is the first to look at. */
  private behind(
    {late}: LedgerShard, group: BoxId, ...usual: readonly string[]
  ): readonly string[] {
    const lately = late.get(group);
    return lately === undefined ? usual : [...new Set([lately.order, usual[0]!])];
  }

  /** Where a shard came from, if it has moved. */
  private wayOf(
    {shard, from, number, frozenAtMs, holder, late}: LedgerShard, group: BoxId,
  ): readonly Fact[] {
    const lately = late.has(group) ? [late.get(group)!.fact] : [];
    if (from === null) return lately;
    return [
      {who: from, what: `froze shard ${shard} for configuration ${number}`, atMs: frozenAtMs},
      ...holder === null ? [] : [{who: holder, what: `has taken over shard ${shard}`}], ...lately,
    ];
  }

  private now(who: BoxId, what: string): Fact {
    return {who, what, atMs: this.ledger.now()};
  }

  private refuse({kind = 'contract', functions, why, claim, ...rest}: Broken): never {
    throw new LabFailure({
      kind, claim: `${claim}.`, why: {source: 'groups', text: why}, isOfLastInput: true,
      functions: functions.map(name => `shards/shard-server.${name}`), ...rest,
    });
  }
}
