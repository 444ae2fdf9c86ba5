/** Grades and journals made by hand, with as little in them as a test needs. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {STAGES} from '../../../../harness/gradebook/points/earlier-stage';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import type {ClassGrades} from '../../../../harness/gradebook/points/class-grades';
import type {
  FoundLine, JournalLine, Member, RunLine, SeenLine, Stated,
} from '../../../../harness/gradebook/journal/journal';
import {digestOfBytes, keyOf} from '../../../../harness/gradebook/grading/known';
import type {GradeLine} from '../../../../harness/gradebook/journal/schema-1';
import type {
  LabFound, ScenarioFound, SubmissionFound,
} from '../../../../harness/grade/model/found';
import {roundPoints, sumOf} from '../../../../harness/grade/model/grade';
import type {Grade, LabGrade, ScenarioGrade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY, digestOf, runDigestOf} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {allLabs} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

export function madeScenario(change: Partial<ScenarioGrade> = {}): ScenarioGrade {
  return {
    name: 'figure-8', section: '§5.4.2', group: 'Figure 8', title: 'a claim', isHidden: false,
    points: 10, pointsMost: 10, verdict: 'passed', seedsRun: 3, seedsPassed: 3,
    reveal: 'full', visibility: 'visible', ...change,
  };
}

/** With a scenario that passed, and one that failed, as far as there are points for both. */
export function madeLab(lab: number, points = 10, pointsMost = 10): LabGrade {
  const lost = pointsMost - points;
  return {
    lab, name: `lab-${lab}`, title: `Lab ${lab}`, points, pointsMost, counted: 'own',
    ownPoints: points, standInPoints: null,
    scenarios: [
      ...points > 0 ? [madeScenario({points, pointsMost: points})] : [],
      ...lost > 0
        ? [madeScenario({name: 'lost', points: 0, pointsMost: lost, verdict: 'failed'})] : [],
    ],
  };
}

/** Adds the earlier stages to a lab that was made by hand, and has no cap or step points. */
export function withStages({earlierStage: _stale, ...lab}: LabGrade): LabGrade {
  const last = STAGES.findLast(stage => lab.scenarios.some(test => test.visibility === stage));
  if (last === undefined || last === 'visible') return lab;
  const scenarios = lab.scenarios.filter(test => test.visibility !== last);
  const points = roundPoints(sumOf(scenarios, 'points'));
  const pointsMost = roundPoints(sumOf(scenarios, 'pointsMost'));
  const earlier = {...lab, scenarios, points, pointsMost, ownPoints: points, standInPoints: null};
  return {...lab, earlierStage: withStages(earlier)};
}

export function madeGrade(submission: string, change: Partial<Grade> = {}): Grade {
  const labs = change.labs ?? [madeLab(1)];
  const points = labs.reduce((sum, lab) => sum + lab.points, 0);
  return {
    schema: 1, kit: '0.1.0', policy: digestOf(DEFAULT_POLICY),
    sandbox: {tier: 1, name: 'whole', isSecure: true}, submission, digest: `bytes of ${submission}`,
    files: ['log.ts'], passedOver: [], labs, points,
    pointsMost: labs.reduce((sum, lab) => sum + lab.pointsMost, 0), typeErrors: [], typePenalty: 0,
    late: [], total: points, slips: [], ...change,
  };
}

/** The lines of a journal as kits before schema 2 wrote it. */
export const FORMER = {
  run(names: readonly string[], change: Partial<RunLine> = {}): RunLine {
    return {...madeRun(names), schema: 1, ...change};
  },
  line(grade: Grade, change: Partial<GradeLine> = {}): GradeLine {
    const by = {kitDigest: 'code 1', runDigest: runDigestOf(DEFAULT_POLICY), tier: 1 as const};
    return {
      kind: 'grade', key: keyOf(digestOfBytes(grade), by), runDigest: by.runDigest,
      kitDigest: by.kitDigest, labs: grade.labs.map(({lab}) => lab), grade, ...change,
    };
  },
};

export function madeRun(names: readonly string[], change: Partial<RunLine> = {}): RunLine {
  const members: readonly Member[] = names.map(name => ({name}));
  return {
    kind: 'run', schema: 2, kit: '0.1.0', kitDigest: 'code 1', policy: DEFAULT_POLICY,
    policyDigest: digestOf(DEFAULT_POLICY), runDigest: runDigestOf(DEFAULT_POLICY), labs: [1],
    members, ...change,
  };
}

/** The run's line for a policy of one's own. */
export function runBy(policy: Policy, names: readonly string[]): RunLine {
  return madeRun(names, {
    policy, policyDigest: digestOf(policy), runDigest: runDigestOf(policy),
  });
}

export function foundScenario(change: Partial<ScenarioFound> = {}): ScenarioFound {
  return {
    name: 'figure-8', section: '§5.4.2', group: 'Figure 8', title: 'a claim', isHidden: false,
    weight: 10, verdict: 'passed', seedsRun: 3, seedsPassed: 3, ...change,
  };
}

/** As `madeLab`, as it is found. */
export function foundLab(
  lab: number, points = 10, change: Partial<LabFound> & {readonly pointsMost?: number} = {},
): LabFound {
  const {pointsMost = 10, ...rest} = change;
  const scenarios = [
    ...points > 0 ? [foundScenario({weight: points})] : [],
    ...points < pointsMost
      ? [foundScenario({name: 'lost', weight: pointsMost - points, verdict: 'failed'})] : [],
  ];
  return {
    lab, name: `lab-${lab}`, title: `Lab ${lab}`, points: pointsMost,
    weights: {public: pointsMost, hidden: 0}, scenarios, standIns: 'not needed', ...rest,
  };
}

/** What a student handed in: by lab, what stands for the lab's files. */
export interface MadeHandIn {
  readonly files?: Readonly<Record<number, string>>;
  /** By lab, when its files were written. */
  readonly writtenAt?: Readonly<Record<number, string>>;
  readonly at?: string;
  readonly stated?: Stated;
  readonly kitDigest?: string;
  readonly found?: Partial<SubmissionFound>;
}

/** A submission without a file of its labs would be passed over. */
function filesFor([first]: readonly LabFound[]): readonly string[] {
  const own = allLabs().find(({number}) => number === first?.lab)?.files[0]?.file;
  return [...new Set(['log.ts', own ?? 'log.ts'])];
}

/** A submission that was graded in some labs; its bytes are told by the files of all labs. */
export function foundLine(
  submission: string, labs: readonly LabFound[], made: MadeHandIn = {},
): FoundLine {
  const {files, writtenAt, at, stated = {}, kitDigest = 'code 1', found = {}} = made;
  const {digest, labFiles} = bytesOf(submission, {files, writtenAt});
  const by = {kitDigest, runDigest: runDigestOf(DEFAULT_POLICY)};
  const whole = {
    kit: '0.1.0', sandbox: {tier: 1 as const, name: 'whole', isSecure: true}, digest,
    files: filesFor(labs), passedOver: [], typeErrors: [], slips: [], labFiles, labs, ...found,
  };
  return {
    kind: 'found', ...at === undefined ? {} : {at}, submission, stated, ...by,
    key: keyOf(digestOfBytes(whole), {...by, tier: 1}), found: whole,
  };
}

/** The same, graded before. */
export function seenLine(
  submission: string, labs: readonly number[], made: MadeHandIn = {},
): SeenLine {
  const {files, writtenAt, at, stated = {}} = made;
  return {
    kind: 'seen', ...at === undefined ? {} : {at}, submission, stated, labs,
    ...bytesOf(submission, {files, writtenAt}),
  };
}

function bytesOf(
  submission: string, {files = {}, writtenAt = {}}: {
    readonly files: MadeHandIn['files'] | undefined;
    readonly writtenAt: MadeHandIn['writtenAt'] | undefined;
  },
): Pick<SeenLine, 'digest' | 'labFiles'> {
  const labFiles = Object.fromEntries([1, 2, 3, 4, 5, 6, 7].map(lab => {
    const written = writtenAt[lab];
    return [lab, {
      digest: `${submission} ${lab} ${files[lab] ?? 'first'}`,
      ...written === undefined ? {} : {writtenAt: written},
    }];
  }));
  return {digest: `bytes of ${submission} ${JSON.stringify(files)}`, labFiles};
}

const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-made-journals-'));
process.on('exit', () => removeFolder(folder));

/** @returns the file. */
export function writtenJournal(lines: readonly (JournalLine | GradeLine)[]): string {
  const file = path.join(fs.mkdtempSync(path.join(folder, 'results-')), 'journal.jsonl');
  fs.writeFileSync(file, lines.map(line => `${JSON.stringify(line)}\n`).join(''));
  return file;
}

export function standingFrom(...lines: readonly (JournalLine | GradeLine)[]): ClassGrades {
  return classGradesIn(writtenJournal(lines));
}
