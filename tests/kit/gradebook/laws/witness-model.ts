/**
 * Says who gets a 0 for missing work. It follows the rule's words, and uses none of the kit's code.
 *
 * Where the rule allows both a 0 and an empty cell, the model says so.
 * Read next: any-facts.long.spec.ts.
 */
import {DUE_DAY_BY_LAB, EVENT_LABS, teamOf} from '../trials/drawn-events';
import type {RowState, Setting} from '../trials/drawn-events';

/** A mailed file is a download of one sender. A fresh worksheet is one that grades nobody. */
interface Download {
  readonly type: 'download';
  readonly day: number;
  readonly lab: number;
  readonly senders: readonly number[];
  readonly graded: readonly number[];
  /** Moodle's worksheet says this about the students without files. */
  readonly stateByStudent?: ReadonlyMap<number, RowState> | undefined;
  readonly isAnonymous?: boolean;
  /** Staff grade the whole download at a terminal, and say yes if the kit asks. */
  readonly saysYes?: boolean;
}

export type Fact =
  | Download
  | {readonly type: 'extension'; readonly who: number; readonly lab: number; readonly until: number}
  | {readonly type: 'excuse'; readonly who: number; readonly lab: number}
  | {readonly type: 'enrolment'}
  /** Staff have confirmed every item that had a code. */
  | {readonly type: 'confirmation'; readonly day: number};

/** These terms have no fetch, and no file is a witness. */
type Source = 'answer' | 'confirmation';

/** A source means that the cell must be 0. 'no witness' means that only a witness is lacking. */
export type Verdict = Source | 'either' | 'no witness' | 'not missing';

interface Witness {
  readonly who: number;
  readonly day: number;
  readonly source: Source;
  /** False if it allows a 0, but does not demand one. */
  readonly isBinding: boolean;
}

class LabModel {
  private readonly witnesses: Witness[] = [];
  private readonly graded = new Set<number>();
  /** These have uploaded, whether or not it was graded. */
  private readonly senders = new Set<number>();
  /** These have uploaded in any lab. */
  private readonly sendersOfTerm = new Set<number>();
  /** Each student has the states of all her rows, the newest last. */
  private readonly statesByStudent = new Map<number, readonly RowState[]>();
  private hasWorksheet = false;
  private readonly excused = new Set<number>();
  private readonly extendedDayByStudent = new Map<number, number>();
  private isAnonymous = false;
  private size: number;

  constructor(private readonly lab: number, private readonly setting: Setting) {
    this.size = setting.size;
  }

  add(fact: Fact): void {
    if (fact.type === 'download') for (const who of fact.senders) this.sendersOfTerm.add(who);
    if (fact.type === 'enrolment') this.size++;
    else if (fact.type === 'confirmation') this.addConfirmation(fact.day);
    else if (fact.lab !== this.lab) return;
    else if (fact.type === 'extension') this.extendedDayByStudent.set(fact.who, fact.until);
    else if (fact.type === 'excuse') this.excused.add(fact.who);
    else this.addDownload(fact);
  }

  judge(who: number, today: number): Verdict {
    if (this.hasGradedWork(who) || this.isAnonymous || !this.isDue(who, today)) {
      return 'not missing';
    }
    const own = this.witnesses.filter(one => one.who === who && this.isDue(who, one.day));
    if (own.length === 0) return this.graded.size > 0 ? 'no witness' : 'not missing';
    const binding = own.find(({isBinding}) => isBinding);
    if (binding === undefined || this.hasUpload(who) || this.graded.size === 0) return 'either';
    return binding.source;
  }

  private hasGradedWork(who: number): boolean {
    return this.teamOf(who).some(member => this.graded.has(member));
  }

  private hasUpload(who: number): boolean {
    return this.teamOf(who).some(member => this.senders.has(member));
  }

  private addDownload(download: Download): void {
    const {day, senders, graded, stateByStudent, isAnonymous, saysYes} = download;
    for (const who of senders) this.senders.add(who);
    for (const who of graded) this.graded.add(who);
    this.isAnonymous ||= isAnonymous === true;
    this.hasWorksheet ||= stateByStudent !== undefined;
    for (const [who, state] of stateByStudent ?? []) {
      if (state !== 'no row') this.statesByStudent.set(who, [...this.listStates(who), state]);
    }
    const hasStranger = [...this.sendersOfTerm].some(who => who >= this.size);
    if (saysYes !== true || senders.length < 2 || hasStranger) return;
    for (const who of this.listDue(day)) this.addAnswer(who, day);
  }

  /** A yes covers only the students of whose work there is no sign. */
  private addAnswer(who: number, day: number): void {
    const team = this.teamOf(who);
    const isEmpty = (state: RowState): boolean => state === 'No submission';
    const newest = team.flatMap(member => this.listStates(member).slice(-1));
    if (!newest.every(isEmpty) || this.hasWorksheet && newest.length === 0) return;
    const hasOwnRow = !this.hasWorksheet || this.listStates(who).length > 0;
    const wasAlwaysEmpty = team.flatMap(member => this.listStates(member)).every(isEmpty);
    this.addWitness({who, day, source: 'answer'}, hasOwnRow && wasAlwaysEmpty);
  }

  private listStates(who: number): readonly RowState[] {
    return this.statesByStudent.get(who) ?? [];
  }

  /** The item of a lab that was never graded gives no 0. */
  private addConfirmation(day: number): void {
    if (this.graded.size === 0) return;
    for (const who of this.listDue(day)) this.addWitness({who, day, source: 'confirmation'}, true);
  }

  private addWitness(witness: Omit<Witness, 'isBinding'>, isClear: boolean): void {
    const isBinding = isClear && this.listDue(witness.day).includes(witness.who);
    this.witnesses.push({...witness, isBinding});
  }

  private listDue(day: number): readonly number[] {
    return [...Array(this.size).keys()].filter(who => this.isDue(who, day));
  }

  /** A team shares the latest of its members' dates. */
  private isDue(who: number, day: number): boolean {
    const dates = this.teamOf(who).map(member => this.extendedDayByStudent.get(member) ?? 0);
    return !this.excused.has(who) && day >= Math.max(DUE_DAY_BY_LAB[this.lab]!, ...dates);
  }

  private teamOf(who: number): readonly number[] {
    return teamOf(who, this.setting);
  }
}

/** Returns a judge of each cell after these facts. */
export function modelZeros(
  setting: Setting, facts: readonly Fact[], today: number,
): (who: number, lab: number) => Verdict {
  const modelByLab = new Map<number, LabModel>(
    EVENT_LABS.map(lab => [lab, new LabModel(lab, setting)]));
  for (const model of modelByLab.values()) for (const fact of facts) model.add(fact);
  return (who, lab) => modelByLab.get(lab)!.judge(who, today);
}
