/**
 * Keeps the state of each lab while one submission is graded, and decides which run it needs next.
 *
 *   not run → finished
 *   not run → needs stand-ins → finished
 *   not run → postponed → finished
 *   not run → postponed → needs own run → finished
 *
 * Promises: a lab has one state, and nothing here runs a test.
 * Read next: stand-ins.ts, which says what findings prove; grade-submission.ts, which runs labs.
 */
import {labsUsedBy, needsOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import type {BrokenLabFound} from '../model/found';
import type {Policy} from '../model/policy';
import type {CompiledLabs} from './compiled-labs';
import type {Finding} from './finding';
import {LOOPS_FOR_PROOF} from './known-loops';
import {isFull} from './lab-found';
import type {LabFindings} from './lab-found';
import {
  failingFiles, followsFailedPart, isToRepeat, labsFailedDirectly, listBroken, withNewer,
  withUsedLabs,
} from './stand-ins';

type LabState =
  | {readonly stage: 'not run'}
  /** An earlier lab has an endless loop, so this lab runs with stand-ins first. */
  | {readonly stage: 'postponed'}
  /** The lab has failed on the student's own files, and earlier code may be at fault. */
  | {readonly stage: 'needs stand-ins'; readonly findings: LabFindings}
  /** The lab was postponed, and has failed with stand-ins. */
  | {readonly stage: 'needs own run'; readonly findings: LabFindings}
  | {readonly stage: 'finished'; readonly findings: LabFindings};

export class LabStates {
  private readonly stateByLab = new Map<Lab, LabState>();

  constructor(
    readonly graded: readonly Lab[],
    private readonly compiledLabs: CompiledLabs,
    private readonly policy: Policy,
  ) {}

  postpone(lab: Lab): void {
    this.stateByLab.set(lab, {stage: 'postponed'});
  }

  noteOwnRun(lab: Lab, own: readonly Finding[]): void {
    if (!this.mayNeedStandIns(lab, own)) {
      this.finish({lab, own});
    } else if (this.policy.standIns === false) {
      this.finish({lab, own, isLeftOut: true});
    } else {
      this.stateByLab.set(lab, {stage: 'needs stand-ins', findings: {lab, own}});
    }
  }

  noteStandInRun(findings: LabFindings): void {
    const {lab, own, standIns = own} = findings;
    if (this.state(lab).stage === 'postponed' && !isFull(standIns)) {
      this.stateByLab.set(lab, {stage: 'needs own run', findings});
    } else {
      this.finish(findings);
    }
  }

  finish(findings: LabFindings): void {
    this.stateByLab.set(findings.lab, {stage: 'finished', findings});
  }

  /** A test that was not repeated on stand-ins has one finding in both runs, and keeps it so. */
  replaceOwn(lab: Lab, newer: readonly Finding[]): void {
    const findings = this.findings(lab)!;
    const own = withNewer(findings.own, newer);
    const standIns =
      findings.standIns?.map((finding, n) => (finding === findings.own[n] ? own[n]! : finding));
    this.finish({...findings, own, standIns});
  }

  /** Returns undefined until the lab has had a run. */
  findings(lab: Lab): LabFindings | undefined {
    const state = this.state(lab);
    return 'findings' in state ? state.findings : undefined;
  }

  gradedFindings(): readonly LabFindings[] {
    return this.graded.flatMap(lab => this.findings(lab) ?? []);
  }

  unfinishedGradedLabs(): readonly Lab[] {
    return this.graded.filter(lab => !this.isFinished(lab));
  }

  /** Lists the unfinished graded labs, and the unfinished labs that they use, in order. */
  openLabs(): readonly Lab[] {
    return withUsedLabs(this.unfinishedGradedLabs())
      .filter(lab => !this.isFinished(lab))
      .filter(lab => this.graded.includes(lab) || !this.compiledLabs.covers(lab));
  }

  /** Says whether this lab needs one in which several tests have met an endless loop. */
  needsLoopingLab(lab: Lab): boolean {
    const needed = needsOf(lab.number).labs;
    return [...this.stateByLab.keys()].some(earlier => {
      const {own = []} = this.findings(earlier) ?? {};
      const loops = own.filter(({told}) => told.rule === 'finishes-each-input');
      return needed.includes(earlier.number) && loops.length >= LOOPS_FOR_PROOF;
    });
  }

  failingFilesIn(lab: Lab): readonly string[] {
    return failingFiles(this.newestFindings(lab));
  }

  /** A lab's own broken parts are listed too, because they come before its later parts. */
  brokenBefore(lab: Lab): readonly BrokenLabFound[] {
    const brokenEarlier = labsUsedBy(lab)
      .filter(used => !this.compiledLabs.covers(used))
      .flatMap(used => this.listBrokenOrMissing(used));
    const brokenParts = this.listBrokenOrMissing(lab).filter(({part}) => part !== undefined);
    return [...brokenEarlier, ...brokenParts];
  }

  /** A missing file explains a failure to load. A broken rule is a mistake in another file. */
  private listBrokenOrMissing(lab: Lab): readonly BrokenLabFound[] {
    const findings = this.newestFindings(lab);
    const ruleBreakers = listBroken(lab, findings.filter(({told}) => told.cause === 'rule'));
    const failing = listBroken(lab, findings.filter(({verdict}) => verdict === 'failed'));
    return listBroken(lab, findings).map(broken => {
      // A hidden test must not change what the public tests say of this part.
      const mayReplace = ({part, test}: BrokenLabFound): boolean =>
        part === broken.part && test.isHidden === broken.test.isHidden;
      const missingFiles = broken.files.filter(file => this.compiledLabs.isMissing(file));
      if (missingFiles.length > 0) {
        return ruleBreakers.find(mayReplace) ?? {...broken, missingFiles};
      }
      const withMistake = this.isBegun(lab, broken) ? failing.find(mayReplace) : undefined;
      return withMistake ?? {...broken, isUnwritten: true};
    });
  }

  /** The tests of an untouched part can fail in earlier code, so only its own files count. */
  private isBegun({parts = []}: Lab, broken: BrokenLabFound): boolean {
    const {files} = parts.find(({letter}) => letter === broken.part) ?? broken;
    return files.some(file => !this.compiledLabs.isUntouched(file));
  }

  private mayNeedStandIns(lab: Lab, own: readonly Finding[]): boolean {
    if (followsFailedPart(lab, own)) return true;
    if (own.some(isToRepeat) && labsUsedBy(lab).some(used => this.mayFail(used))) return true;
    // A direct test wins nothing, but staff must learn whether the earlier lab fails too.
    return labsFailedDirectly(own).some(used => this.mayFail(used));
  }

  private mayFail(lab: Lab): boolean {
    if (this.compiledLabs.covers(lab)) return false;
    return this.findings(lab) === undefined || this.failingFilesIn(lab).length > 0;
  }

  private newestFindings(lab: Lab): readonly Finding[] {
    const {own = [], standIns = own} = this.findings(lab) ?? {};
    return standIns;
  }

  private isFinished(lab: Lab): boolean {
    return this.state(lab).stage === 'finished';
  }

  private state(lab: Lab): LabState {
    return this.stateByLab.get(lab) ?? {stage: 'not run'};
  }
}
