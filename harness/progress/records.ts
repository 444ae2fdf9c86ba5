/**
 * The record of a unit's runs, as JSON: each test's last verdict, and the files that it ran on.
 *
 * Read next: standing.ts.
 */
import type {NotWrittenYet, ScenarioResult, Verdict} from '../scenario/outcome';

export type DigestsByFile = Readonly<Record<string, string>>;

/**
 * Runs are numbered across all units, and a later run has a higher number.
 * The fields that hold one are called `order`, because students' saved records use that name.
 */
export type RunNumber = number;

/** The tests have a digest too, under this name. */
export const KIT_TESTS = 'the kit\'s tests';
/** A digest is this many digits of the text's SHA-1. */
export const DIGEST_LENGTH = 12;

export interface TestRecord {
  readonly name: string;
  readonly title: string;
  readonly points: number;
  /** A browser cannot run it. It earns no points there, and does not keep its step open. */
  readonly needsNode?: boolean;
  readonly verdict?: Verdict;
  /** True if its failure broke a rule that protects data. */
  readonly canLoseData?: boolean;
  /** The number of the run that gave the verdict. */
  readonly order?: RunNumber;
  readonly waitsFor?: NotWrittenYet | undefined;
}

export interface UnitRecord {
  /** The number of the unit's last run. */
  readonly order: RunNumber;
  readonly tests: readonly TestRecord[];
  /** A run's files are kept as long as one of its verdicts is. */
  readonly filesByOrder: Readonly<Record<RunNumber, DigestsByFile>>;
  readonly hasTypeErrors?: boolean;
}

export interface UnitRun extends Omit<UnitRecord, 'filesByOrder'> {
  /** Tests without a result keep their verdicts. */
  readonly results: readonly (ScenarioResult & Pick<TestRecord, 'canLoseData'>)[];
  readonly files: DigestsByFile;
}

export function withRun(record: UnitRecord | undefined, run: UnitRun): UnitRecord {
  const {order: runNumber, hasTypeErrors = false} = run;
  const tests = run.tests.map((test): TestRecord => {
    const result = run.results.find(({name}) => name === test.name);
    if (!result) return {...record?.tests.find(({name}) => name === test.name), ...test};
    const {verdict, canLoseData, shown} = result;
    return {
      ...test,
      order: runNumber,
      verdict,
      waitsFor: shown.notWritten,
      ...canLoseData && {canLoseData},
    };
  });
  const filesByRun = {...record?.filesByOrder, [runNumber]: run.files};
  const runsWithVerdicts = new Set(tests.map(test => test.order));
  const keptFiles = Object.entries(filesByRun).filter(([key]) => runsWithVerdicts.has(Number(key)));
  return {order: runNumber, tests, hasTypeErrors, filesByOrder: Object.fromEntries(keptFiles)};
}

/** Lists the files that were edited, added or removed since a run. An unknown run gives none. */
export function filesChangedSince(
  record: UnitRecord, runNumber: RunNumber | undefined, now: DigestsByFile,
): readonly string[] {
  if (runNumber === undefined) return [];
  const then = record.filesByOrder[runNumber] ?? now;
  return Object.keys({...then, ...now}).filter(file => then[file] !== now[file]);
}
