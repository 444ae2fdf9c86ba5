/**
 * Moves --watch on to the next step or lab, once the tests that it watches pass.
 *
 * Promises: a watch stays where it is if its tests passed from the start, or are no step or lab.
 * It also stays if it tests the kit's own solution.
 * The ending of the short way stays on the screen until the next save.
 * Read next: watch-process.ts.
 */
import type {Step, Unit} from '../feedback/progress/units';
import {isAtEndOfShortWay} from '../feedback/progress/way-progress';
import {ProgressStore, isKitSolution} from '../runner/progress-store';
import type {RunProgress} from '../runner/run-progress';
import {findSubject} from '../scenario/subject';
import type {WatchedRun} from './watch';

export class WatchRoute {
  private current: WatchedRun | undefined;
  private isMoving: boolean | undefined;
  private hasShownEnding = false;
  private readonly watchedIds = new Set<string>();

  constructor(private readonly asked: WatchedRun) {}

  get movesOn(): boolean {
    return this.isMoving === true;
  }

  /** Returns the run for a save. A save in a lab that was left behind goes back to that lab. */
  start(): WatchedRun {
    const {words, options: {grep, step, program}} = this.asked;
    if (!this.canMove()) return this.asked;
    const subject = findSubject(this.asked.options.subject);
    const store = new ProgressStore(subject).load();
    const standings = store.standings();
    if (this.current === undefined) {
      const next = store.next(standings);
      const isBare = (words[0] ?? grep ?? step ?? program) === undefined;
      if (!isBare || !next) return this.asked;
      this.isMoving = true;
      return this.moveTo(store, next.standing.unit, next.step);
    }
    const here = standings.find(({unit}) => unit.word === this.current?.words[0]);
    const edited = standings.filter(({unit}) => this.watchedIds.has(unit.id))
      .find(({editedFiles}) => editedFiles.some(file => !here?.editedFiles.includes(file)));
    return edited ? this.moveTo(store, edited.unit) : this.current;
  }

  /** Returns the run that follows at once, if there is one. */
  after(hasPassed: boolean, progress: RunProgress | undefined): WatchedRun | undefined {
    if (progress === undefined || !this.canMove()) return undefined;
    const {store, codeByUnit} = progress;
    const {grep} = this.asked.options;
    for (const {id, steps} of codeByUnit.keys()) {
      this.watchedIds.add(id);
      const isOfPage = grep === undefined || steps.some(({greps}) => greps.includes(grep));
      if (isOfPage) this.isMoving ??= !hasPassed;
    }
    if (!hasPassed || !this.isMoving) return undefined;
    const standings = store.standings();
    if (store.way === 'short' && isAtEndOfShortWay(standings) && !this.hasShownEnding) {
      this.hasShownEnding = true;
      return undefined;
    }
    const next = store.next(standings);
    return next && this.moveTo(store, next.standing.unit, next.step);
  }

  private canMove(): boolean {
    const {runner, options: {id, seed, seeds, all, rest, subject, program}} = this.asked;
    if (program === undefined && isKitSolution(findSubject(subject))) return false;
    return (runner ?? id ?? seed ?? seeds) === undefined && !all && !rest;
  }

  private moveTo(store: ProgressStore, unit: Unit, step?: Step): WatchedRun {
    const {grep: _grep, step: _step, program: _program, ...kept} = this.asked.options;
    const program = store.programOf(unit);
    const options = {...kept, ...step && {step: String(step.number)}, ...program && {program}};
    this.current = {words: [unit.word], options};
    return this.current;
  }
}
