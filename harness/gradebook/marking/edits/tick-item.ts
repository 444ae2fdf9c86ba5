/**
 * Gives a student an item of the rubric, or takes it away.
 *
 * Promises: two ticks in a row leave every member of the group as before, with the item's lines.
 * Read next: group-saves.ts; save-edit.ts.
 */
import {WrongUse} from '../../../system/wrong-use';
import {newActId} from '../../journal/acts';
import type {Origin} from '../../journal/edits';
import {compareActs} from '../../points/marks/entries';
import type {Entry} from '../../points/marks/entries';
import {findTogetherId, wereMadeTogether} from '../../points/marks/made-together';
import {hasOtherWork} from './conflicts';
import {isSameValue, sharePlace} from './entry-values';
import {IN_DISPUTE, NOT_TOGETHER, repeatForPartners} from './group-saves';
import type {Plan} from './group-saves';
import {RUBRIC_OWNER} from './marked-lab';
import type {Owner} from './marked-lab';
import {findField, listEntries, readValue} from './page-entries';
import type {Ticking} from './protocol';

/** Returns the summary of the changes. @throws WrongUse */
export function planTicking(plan: Plan, {item: id, isGiven, places, seen}: Ticking): string {
  const {marked, owner} = plan;
  const field = findField(marked, RUBRIC_OWNER, {kind: 'comment', id});
  if (owner.student === undefined) throw new WrongUse('only a student can get a rubric item');
  if (field.stored?.id !== id || field.stored.isRemoved || !isSameValue(readValue(field), seen)) {
    throw new WrongUse('this rubric item has just changed, so read it and try again');
  }
  if (hasOtherWork({...field, owner}, seen)) {
    throw new WrongUse('another submission counts now, so reload the page');
  }
  const item = marked.grades.entries.twinsOf(field.stored)[0]!.id;
  const tick = new Tick(plan, item);
  const refusal = `nothing was changed for ${owner.label}`;
  if (tick.isDisputed(owner)) throw new WrongUse(`${refusal}, ${IN_DISPUTE}`);
  const hasUnseenUse = listEntries(marked, owner)
    .some(entry => entry.item === item && !places.some(own => sharePlace(own, entry.address)));
  if (!isGiven && hasUnseenUse) {
    throw new WrongUse(`${refusal}, who has this item in a place that you have not seen`);
  }
  if (isGiven) tick.give();
  else tick.takeAway();
  return `${isGiven ? 'Added' : 'Removed'} a rubric item of ${readValue(field).points}`;
}

class Tick {
  private readonly origin: Origin;

  constructor(private readonly plan: Plan, private readonly item: string) {
    this.origin = plan.isForGroup ? {together: newActId()} : {};
  }

  isDisputed(member: Owner): boolean {
    return this.listStanding(member).some(({rivals}) => rivals.length > 0);
  }

  takeAway(): void {
    const {owner, changes} = this.plan;
    const origin = {...this.origin, isUnticked: true} as const;
    const own = this.listStanding(owner);
    for (const use of own) changes.remove({...use, origin});
    repeatForPartners(this.plan, partner => {
      if (this.isDisputed(partner)) return IN_DISPUTE;
      const uses = this.listStanding(partner);
      const counterparts = uses.filter(use => own.some(first => wereMadeTogether(first, use)));
      for (const counterpart of counterparts) changes.remove({...counterpart, origin});
      return counterparts.length === 0 && uses.length > 0 ? NOT_TOGETHER : undefined;
    });
  }

  give(): void {
    const {owner, isForGroup} = this.plan;
    const [removal] = this.listUnticked(owner);
    if (removal !== undefined && this.isLastTick(removal)) {
      this.takeBack(removal);
      return;
    }
    const origin = isForGroup ? {...this.origin, isPersonal: false} : {};
    this.giveTo(owner, origin);
    repeatForPartners(this.plan, partner => {
      if (this.isDisputed(partner)) return IN_DISPUTE;
      this.giveTo(partner, origin);
      return undefined;
    });
  }

  private giveTo(member: Owner, origin: Origin): void {
    const {marked: {lab}, changes} = this.plan;
    if (this.listStanding(member).length > 0) return;
    const unticked = this.listUnticked(member);
    for (const use of unticked) this.restore(use, origin);
    if (unticked.length === 0) changes.use({subject: member.subject, lab, item: this.item, origin});
  }

  /** The item returns only to the members who lost it by that tick. */
  private takeBack(removal: Entry): void {
    for (const use of this.listUnticked(this.plan.owner)) this.restore(use);
    repeatForPartners(this.plan, partner => {
      const lost = this.listUnticked(partner).filter(({act}) => act.id === removal.act.id);
      for (const use of lost) this.restore(use);
      return lost.length + this.listStanding(partner).length > 0 ? undefined
        : 'who did not have this item before';
    });
  }

  private restore(use: Entry, origin?: Origin): void {
    const last = use.history.findLast(({isRemoved}) => !isRemoved);
    const formerOrigin = {together: last && findTogetherId(last)};
    this.plan.changes.use({...use, item: this.item, origin: origin ?? formerOrigin}, last?.place);
  }

  /** True if the box is as it was then, and the item has not changed for any member since. */
  private isLastTick({act, parts}: Entry): boolean {
    const {marked, owner, isForGroup} = this.plan;
    const wasForGroup = parts[0]!.together !== undefined;
    if (wasForGroup !== isForGroup) return false;
    const partners = isForGroup ? marked.listPartners(owner) : [];
    return partners.flatMap(partner => this.listUses(partner))
      .every(use => compareActs(use.act, act) <= 0);
  }

  /** Lists the uses that a tick has removed, if that was the member's last change of the item. */
  private listUnticked(member: Owner): readonly Entry[] {
    const uses = this.listUses(member);
    const newest = uses.map(({act}) => act).sort(compareActs).at(-1);
    return uses.filter(({act, parts, rivals}) =>
      act.id === newest!.id && parts[0]!.isUnticked && rivals.length === 0);
  }

  private listStanding(member: Owner): readonly Entry[] {
    return this.listUses(member).filter(({isRemoved}) => !isRemoved);
  }

  private listUses({subject}: Owner): readonly Entry[] {
    return this.plan.marked.grades.entries.all(subject).filter(({item}) => item === this.item);
  }
}
