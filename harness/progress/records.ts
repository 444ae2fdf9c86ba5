/**
 * The record of a unit's runs, as JSON: each test's last verdict, and the files that it ran on.
 *
 * Read next: standing.ts.
 */
import type {NotWrittenYet, ScenarioResult, Verdict} from '../scenario/outcome';

export type DigestsByFile = Readonly<Record<string, string>>;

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
  /** The order of the run that gave the verdict. */
  readonly order?: number;
  readonly waitsFor?: NotWrittenYet | undefined;
}

export interface UnitRecord {
  /** Later runs have higher numbers. */
  readonly order: number;
  readonly tests: readonly TestRecord[];
  readonly filesByOrder: Readonly<Record<number, DigestsByFile>>;
  readonly hasTypeErrors?: boolean;
}

export interface UnitRun extends Omit<UnitRecord, 'filesByOrder'> {
  /** Tests without a result keep their verdicts. */
  readonly results: readonly (ScenarioResult & Pick<TestRecord, 'canLoseData'>)[];
  readonly files: DigestsByFile;
}

export function withRun(record: UnitRecord | undefined, run: UnitRun): UnitRecord {
  const {order, hasTypeErrors = false} = run;
  const tests = run.tests.map((test): TestRecord => {
    const result = run.results.find(({name}) => name === test.name);
    if (!result) return {...record?.tests.find(({name}) => name === test.name), ...test};
    const {verdict, canLoseData, shown} = result;
    return {...test, order, verdict, waitsFor: shown.notWritten, ...canLoseData && {canLoseData}};
  });
  const usedFiles = Object.entries({...record?.filesByOrder, [order]: run.files})
    .filter(([key]) => tests.some(test => test.order === Number(key)));
  return {order, tests, hasTypeErrors, filesByOrder: Object.fromEntries(usedFiles)};
}

/** Lists the files that were edited, added or removed since the run of this order. */
export function filesChangedSince(
  record: UnitRecord, order: number | undefined, now: DigestsByFile,
): readonly string[] {
  const then = record.filesByOrder[order ?? -1] ?? now;
  return Object.keys({...then, ...now}).filter(file => then[file] !== now[file]);
}
