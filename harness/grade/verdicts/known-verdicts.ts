/**
 * Finds no verdict twice: what is known by its name is taken from there, and only the rest is run.
 *
 * What one grader is finding another does not: it goes on with the labs that are free, and then
 * waits, or says that it could come back later.
 * Promises: kept is what would come out the same anywhere: no error of the grader, no dead process,
 * nothing that a clock or a memory limit had a part in. Some verdicts are found anew to check;
 * where one has changed the better counts, and the grader reports an error of its own.
 * Read next: names.ts, for what a verdict depends on; store.ts; ../engine/grade-submission.ts.
 */
import type {Lab} from '../../scenario/labs';
import {withoutText} from '../model/found';
import type {Finding} from '../engine/finding';
import {withFewPictures} from '../engine/pictures';
import type {Task} from '../engine/tasks';
import {KnownAdvice} from './known-advice';
import {placeName, verdictName} from './names';
import type {Basis, Circumstances} from './names';
import {VerdictStore} from './store';
import type {Verdict} from './store';

/** By number of the lab, how many verdicts. */
export type VerdictCounts = Readonly<Record<string, number>>;

/** Somebody else is finding what is missing, and this submission may as well come later. */
export class PutOff extends Error {
  override readonly name = 'PutOff';

  /** @param found what was found for it until now, and will then be known. */
  constructor(readonly found: VerdictCounts) {
    super('others are finding the rest');
  }
}

export interface Search {
  readonly basis: Basis;
  /** In the order of their labs. */
  readonly tasks: readonly Task[];
  /** Finds what is not known. It also gets the findings that this search has so far. */
  find(tasks: readonly Task[], recalled?: readonly Finding[]): Promise<readonly Finding[]>;
}

export interface VerdictsOptions {
  readonly folder: string;
  /** Of the kit's code, its tests left out. */
  readonly rooms: string;
  /** Where submissions are not shut in they could write to the folder: what only this run knows. */
  readonly seal?: string;
  /** Finds everything anew, and only keeps it. */
  readonly force?: boolean;
  /** Whether to come back later rather than to wait. */
  readonly mayPutOff?: boolean;
  /** What was found for this submission before it was put off. */
  readonly foundBefore?: VerdictCounts;
  /** The numbers of labs that others will need too. They run first, so that nobody waits long. */
  readonly sharedLabs?: readonly number[];
}

/** Verdicts of one lab, which are kept together. */
interface Place {
  readonly name: string;
  readonly lab: Lab;
  readonly basis: Basis;
  readonly tasks: readonly Task[];
}

interface Claimed extends Place {
  readonly missing: readonly Task[];
  release(): void;
}

/** Of the known verdicts beside others that must be run, one in so many is checked. */
const CHECKED_ONE_IN = 50;
const LOOK_AGAIN_MS = 100;

/** For one submission. */
export class KnownVerdicts {
  private readonly known: Record<string, number> = {};
  private readonly kept: Record<string, number> = {};
  private readonly names = new Map<Task, string>();
  /** Whether something was found that is not kept, and would have to be found again. */
  private hasFleeting = false;

  private readonly store: VerdictStore;
  readonly advice: KnownAdvice;

  constructor(
    private readonly about: Omit<Circumstances, 'rooms'>,
    private readonly options: VerdictsOptions,
  ) {
    this.store = new VerdictStore(options.folder, options.rooms, options.seal);
    this.advice = new KnownAdvice({...about, rooms: options.rooms}, options);
  }

  /** How many were known, and not found for this submission. */
  get counts(): VerdictCounts {
    const {foundBefore = {}} = this.options;
    return Object.fromEntries(Object.entries(this.known)
      .map(([lab, count]) => [lab, count - (foundBefore[lab] ?? 0)] as const)
      .filter(([, count]) => count > 0));
  }

  /** Findings of all tasks, in their order. @throws PutOff */
  async findings({basis, tasks, find}: Search): Promise<readonly Finding[]> {
    const found = new Map<Task, Finding>();
    let waiting = this.placesOf(tasks, basis);
    for (;;) {
      const {claimed, busy} = this.claim(waiting, found);
      if (claimed.length > 0) await this.run(claimed, find, found);
      if (busy.length === 0) break;
      if (claimed.length === 0) await this.wait();
      waiting = busy;
    }
    return withFewPictures(tasks.flatMap(task => found.get(task) ?? []));
  }

  /** Stores findings on the student's own files in place of those with unfinished reports. */
  replaceOwn(findings: readonly Finding[]): void {
    const kept = findings.filter(mayBeKept);
    for (const {name, lab} of this.placesOf(kept.map(({task}) => task), 'own')) {
      const ofLab = kept.filter(({task}) => task.lab === lab);
      this.store.add(name,
        new Map(ofLab.map(finding => [this.nameOf(finding.task), verdictOf(finding)])));
    }
  }

  private placesOf(tasks: readonly Task[], basis: Basis): readonly Place[] {
    const about = {...this.about, rooms: this.options.rooms};
    return [...new Set(tasks.map(({lab}) => lab))].map(lab => ({
      lab, basis, name: placeName(lab, basis, about), tasks: tasks.filter(task => task.lab === lab),
    }));
  }

  /** Takes what is known, and of the rest what nobody else is finding. */
  private claim(
    places: readonly Place[], found: Map<Task, Finding>,
  ): {readonly claimed: readonly Claimed[]; readonly busy: readonly Place[]} {
    const claimed: Claimed[] = [];
    const busy: Place[] = [];
    const isShared = ({lab, basis}: Place): boolean =>
      basis === 'own' && this.options.sharedLabs?.includes(lab.number) === true;
    for (const place of places) {
      if (this.options.force) {
        claimed.push({...place, missing: place.tasks, release: () => undefined});
        continue;
      }
      if (this.take(place, found).length === 0) continue;
      const isLater = claimed.some(isShared) && !isShared(place);
      const release = isLater ? undefined : this.store.claim(place.name);
      if (release === undefined) {
        busy.push(place);
        continue;
      }
      // Whoever had it may have found all of it meanwhile.
      const missing = this.take(place, found);
      if (missing.length === 0) release();
      else claimed.push({...place, missing, release});
    }
    return {claimed, busy};
  }

  /** What is not known of a lab. */
  private take({name, lab, basis, tasks}: Place, found: Map<Task, Finding>): readonly Task[] {
    const verdicts = this.store.read(name);
    return tasks.filter(task => {
      if (found.has(task)) return false;
      const verdict = verdicts.get(this.nameOf(task));
      if (verdict === undefined) return true;
      found.set(task, {...verdict, task});
      // What failed is judged twice, and counts once.
      if (basis === 'own') countIn(this.known, lab);
      return false;
    });
  }

  private async run(
    claimed: readonly Claimed[], find: Search['find'], found: Map<Task, Finding>,
  ): Promise<void> {
    try {
      const wanted = new Set(claimed.flatMap(({tasks, missing}) =>
        tasks.filter(task => missing.includes(task) || this.isChecked(task))));
      const fresh = await find([...wanted], [...found.values()]);
      const findings = new Map(fresh.map(one => [one.task, one]));
      for (const {name, basis, tasks} of claimed) {
        const news = new Map<string, Verdict | null>();
        for (const task of tasks) {
          const finding = findings.get(task);
          if (finding === undefined) continue;
          const known = found.get(task);
          const isKept = mayBeKept(finding);
          if (known === undefined) {
            found.set(task, finding);
            if (isKept) {
              news.set(this.nameOf(task), verdictOf(finding));
              if (basis === 'own') countIn(this.kept, task.lab);
            } else this.hasFleeting = true;
          } else if (isKept && !isSame(known, finding)) {
            found.set(task, contradicted(known, finding));
            news.set(this.nameOf(task), null);
          }
        }
        this.store.add(name, news);
      }
    } finally {
      for (const {release} of claimed) release();
    }
  }

  /** The same ones whoever asks, so that a run can be repeated. */
  private isChecked(task: Task): boolean {
    return parseInt(this.nameOf(task).slice(0, 8), 16) % CHECKED_ONE_IN === 0;
  }

  private nameOf(task: Task): string {
    let name = this.names.get(task);
    if (name === undefined) this.names.set(task, name = verdictName(task, this.about));
    return name;
  }

  private async wait(): Promise<void> {
    const {mayPutOff = false} = this.options;
    if (mayPutOff && !this.hasFleeting) throw new PutOff(this.kept);
    await new Promise(resolve => { setTimeout(resolve, LOOK_AGAIN_MS); });
  }
}

function countIn(counts: Record<string, number>, {number}: Lab): void {
  counts[number] = (counts[number] ?? 0) + 1;
}

export function mayBeKept({isByLimit, told: {cause}}: Finding): boolean {
  return isByLimit !== true && (cause === undefined || cause === 'rule' || cause === 'fault');
}

function verdictOf({task: _task, ...verdict}: Finding): Verdict {
  return verdict;
}

/**
 * A picture is only drawn of some failures, by what else has failed. Texts may come from an earlier
 * version of the diagnosis or the reports, and a token names the version of the kit.
 */
function isSame(one: Finding, other: Finding): boolean {
  const [a, b] = [one, other].map(finding => {
    const {reason: _reason, token: _token, ...told} = withoutText(finding.told);
    return JSON.stringify([finding.verdict, finding.seedsRun, finding.seedsPassed, told]);
  });
  return a === b;
}

/** Nobody loses points by it. */
function contradicted(known: Finding, anew: Finding): Finding {
  // Finishing a report that was put off would erase this error.
  const {putOff: _putOff, ...better} = anew.verdict === 'passed' ? anew : known;
  return {
    ...better, told: {
      ...better.told, cause: 'grader',
      reason: `an earlier run found "${known.verdict}", and this one "${anew.verdict}" ` +
        'or another reason: the better one counts',
    },
  };
}
