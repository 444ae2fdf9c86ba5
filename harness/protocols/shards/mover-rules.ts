/**
 * Rules for movers.
 *
 * - A configuration is made known as `next` before anything moves for it.
 * - It becomes the current one when all of its shards have arrived, and nobody keeps one that left.
 * - A shard is dropped only when another group has it.
 * Read next: ledger.ts, for where the shards are; group-rules.ts.
 */
import type {Configurations, Question} from '../../guests/shards/messages';
import type {BoxId} from '../../host/box';
import {EVERY_RULE, LabFailure} from '../../world/lab-failure';
import type {Fact, RuleId} from '../../world/lab-failure';
import {isSameJson} from '../../world/same-json';
import type {Ledger, LedgerShard} from './ledger';

type Install = Extract<Question, {readonly type: 'Install'}>;

interface Broken {
  readonly rule: RuleId;
  readonly form?: string;
  readonly claim: string;
  readonly facts?: readonly Fact[];
  readonly why: string;
  readonly functions: readonly string[];
}

/** Each request to a wrong group has a form of its own, because the harm differs. */
const MISDIRECTED = {Freeze: 'freeze elsewhere', Install: 'install elsewhere', Drop: 'drop'};

function hasValues({values}: LedgerShard): boolean {
  return [...values.values()].some(value => value !== null);
}

export class MoverRules {
  constructor(private readonly ledger: Ledger, private readonly isChecked = EVERY_RULE) {}

  /** A mover asks a group for something. `wanted` has the numbers of its own configurations. */
  asks(mover: BoxId, group: BoxId, asked: Question, wanted: readonly number[] = []): void {
    if (asked.type !== 'Freeze' && asked.type !== 'Install' && asked.type !== 'Drop') return;
    const {current, next} = this.ledger.configurations;
    const {number} = asked;
    const verb = asked.type.toLowerCase();
    const shard = this.ledger.shards[asked.shard]!;
    const name = `shard ${asked.shard}`;
    // A mover that is late does no harm: every group knows by the number that it is.
    if (number <= current.number) return;
    const stopsService = asked.type === 'Freeze' && group === current.shards[asked.shard];
    // A mover's own number may strand the shard, which shows only if the run goes on.
    const isOwn = next !== null && wanted.includes(number);
    if (next === null ||
        number !== next.number && (!isOwn || this.isChecked('next-before-moves', 'own number'))) {
      this.refuse({
        rule: 'next-before-moves', ...next === null && stopsService && {form: 'unannounced'},
        ...isOwn && {form: 'own number'},
        claim: `${mover} asks ${group} to ${verb} ${name} for configuration ${number}, which is ` +
          'not known as the next one — it must first be stored in the register as next',
        why: 'If this mover crashes now, nobody knows what it was doing.',
        functions: ['changeTo'],
      });
    }
    const [from, to] = [current.shards[asked.shard]!, next.shards[asked.shard]!];
    const right = asked.type === 'Install' ? to : from;
    if (group !== right || from === to) {
      const form = stopsService ? 'frozen to stay' : MISDIRECTED[asked.type];
      if (!this.isChecked('right-group-is-asked', form)) return;
      this.refuse({
        rule: 'right-group-is-asked', form,
        claim: `${mover} asks ${group} to ${verb} ${name} — in configuration ${next.number} it ` +
          (from === to ? `stays where it is, at ${from}` : `goes from ${from} to ${to}`),
        why: 'Each shard that changes its group is frozen and dropped by the old one, and ' +
          'installed by the new one. All others go on being served.',
        functions: ['changeTo', 'moveShard'],
      });
    }
    if (asked.type === 'Drop') this.expectArrived(mover, group, shard);
    if (asked.type === 'Install') this.expectWhole(mover, shard, asked);
  }

  private expectArrived(mover: BoxId, group: BoxId, {holder, shard}: LedgerShard): void {
    if (holder !== null && holder !== group) return;
    this.refuse({
      rule: 'drop-after-arrival',
      claim: `${mover} asks ${group} to drop shard ${shard}, but no other group has it yet — a ` +
        'shard may be dropped only after it has arrived',
      why: 'If this mover crashes now, the shard is lost.',
      functions: ['moveShard'],
    });
  }

  private expectWhole(
    mover: BoxId, {shard, from, handedOver, ...known}: LedgerShard, {number, data}: Install,
  ): void {
    const isFrozen = known.number === number;
    if (isFrozen && handedOver.includes(JSON.stringify(data))) return;
    this.refuse({
      rule: 'hands-on-what-it-got', form: isFrozen ? 'other' : 'not frozen',
      claim: isFrozen
        ? `${mover} delivers data for shard ${shard} that differs from what ${from!} handed over ` +
          '— a mover must pass it on unchanged'
        : `${mover} brings shard ${shard}, which nobody has frozen for configuration ${number} — ` +
          'the old group must stop serving it first',
      why: 'The next group knows only what the mover gives it.',
      functions: ['moveShard'],
    });
  }

  /** The register has taken what a mover wrote. */
  wrote(mover: BoxId, after: Configurations): void {
    const {ledger, ledger: {configurations: before}} = this;
    ledger.configurations = after;
    const isSame = after.current.number === before.current.number;
    if (isSame) this.expectNothingLost(mover, before, after);
    else this.expectFinished(mover, before, after);
    const {current, next} = after;
    if (next === null || next.number === current.number + 1) return;
    const isLeft = !isSame && next.number === current.number;
    this.refuse({
      rule: 'numbers-go-up-by-one',
      ...isLeft ? {
        form: 'not cleared',
        claim: `${mover} makes configuration ${current.number} the current one, and leaves it as ` +
          'the next one too — next must be null when no change is pending',
        why: 'A mover that finds a next configuration finishes it, and cannot begin its own.',
      } : {
        claim: `${mover} makes ${next.number} the next configuration, while ${current.number} is ` +
          'the current one — configuration numbers must go up by one',
        why: 'Movers and groups use the number to recognise stale requests.',
      },
      functions: ['changeTo'],
    });
  }

  private expectNothingLost(mover: BoxId, before: Configurations, after: Configurations): void {
    const {next} = before;
    if (isSameJson(before.current, after.current) &&
        (next === null || isSameJson(next, after.next))) return;
    this.refuse({
      rule: 'begun-is-finished',
      claim: `${mover} withdraws configuration ${(next ?? before.current).number}, which the ` +
        'register has already named — a change that has begun must be finished',
      why: 'Another mover may be working on that change, and may have moved some shards.',
      functions: ['changeTo'],
    });
  }

  private expectFinished(mover: BoxId, before: Configurations, {current}: Configurations): void {
    const {ledger} = this;
    const told = `${mover} makes configuration ${current.number} the current one`;
    if (!isSameJson(before.next, current)) {
      this.refuse({
        rule: 'next-before-current',
        claim: `${told}, which was not the next one — it must first be stored in the register as ` +
          'next',
        why: 'Another mover may be working on a different configuration.',
        functions: ['changeTo'],
      });
    }
    const moved = ledger.movedBetween(before.current, current).map(shard => ledger.shards[shard]!);
    const stranded = moved.filter(({shard, holder}) => holder !== current.shards[shard]);
    const missing = stranded.find(hasValues) ?? stranded[0];
    if (missing !== undefined) {
      const {shard, holder, from} = missing;
      this.refuse({
        rule: 'arrives-before-current', ...hasValues(missing) && {form: 'with values'},
        claim: `${told} before shard ${shard} has arrived at ${current.shards[shard]!} — the ` +
          'shards must move first',
        facts: [holder === null
          ? {who: from ?? '', what: `has frozen shard ${shard}, and nobody has it`}
          : {who: holder, what: `still has shard ${shard}`}],
        why: 'Anyone who reads the register believes that the move is finished. If this mover ' +
          'crashes now, nobody finishes its work, and the next move takes the shard from a group ' +
          'that does not have it.',
        functions: ['changeTo', 'moveShard'],
      });
    }
    const kept = moved.find(({isKept}) => isKept);
    if (kept === undefined || !this.isChecked('nobody-keeps-what-left')) return;
    this.refuse({
      rule: 'nobody-keeps-what-left',
      claim: `${told}, but ${kept.from ?? ''} still has its copy of shard ${kept.shard} — a ` +
        'shard that has left must be dropped',
      why: 'Nobody will clean it up later, and the memory of the group grows with every move.',
      functions: ['moveShard', 'changeTo'],
    });
  }

  /** A mover says that the current configuration has at least this number. */
  saysDone(mover: BoxId, number: number): void {
    const {current} = this.ledger.configurations;
    if (current.number >= number) return;
    this.refuse({
      rule: 'done-when-current',
      claim: `${mover} has finished, but configuration ${current.number} is still current — ` +
        `changeTo may resolve only when ${number} or a later one is`,
      why: 'The caller continues, and relies on the new configuration.',
      functions: ['changeTo'],
    });
  }

  private refuse({why, functions, claim, ...rest}: Broken): never {
    throw new LabFailure({
      kind: 'contract', claim: `${claim}.`, why: {source: 'movers', text: why},
      functions: functions.map(name => `shards/mover.${name}`), ...rest,
    });
  }
}
