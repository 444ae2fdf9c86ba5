/**
 * The declaration of a part: the type of each `part.ts`, and of `part` in an elective's `lab.ts`.
 *
 * The students' copy, the sandbox, the package, the digest of verdicts and the determinism rule are
 * all derived from these declarations.
 * Read next: all-parts.ts, which finds them.
 */
import type {Command} from 'commander';

/** A file or a folder, from the kit's root and with '/': 'harness/host/box.ts'. */
export type KitPath = string;

export type Audience = 'students' | 'instructors' | 'makers';

export interface Part {
  readonly name: string;
  /** Only parts for students go into a students' copy. `--help` groups commands by audience. */
  readonly audience: Audience;
  /**
   * The part's files and folders, lowest layer first. A file may import from its own layer and from
   * earlier ones. If two parts name a file, the longer path wins.
   */
  readonly layers: readonly (readonly KitPath[])[];
  /** Names of the parts that it imports from. Their needs count, too. */
  readonly needs: readonly string[];
  /** A students' copy has the part only if it has the lab with this number, or one of these. */
  readonly onlyWithLab?: number | readonly number[];
  /**
   * Adds its commands. It may extend those of parts that it needs, except the labs'. It loads
   * them only when it is called, because each worker of the grader reads the declarations.
   */
  readonly addCommands?: (program: Command) => void;
  /** Loads its implementation of an interface for code that must not import it. */
  readonly service?: () => unknown;
  /** Packages that it uses without importing them, such as programs that it starts. */
  readonly packages?: readonly string[];
  /** Its pages in `docs/`. A students' copy that has the part has these, too. */
  readonly pages?: readonly KitPath[];
  /** Folders of data or other languages, which nothing imports. A copy gets all but Go's tests. */
  readonly foreignSources?: readonly KitPath[];
  /** Programs for boxes, with their support code. The grader's sandbox gets these files. */
  readonly inSandbox?: readonly KitPath[];
  /** Exceptions to `inSandbox`: files that only the trusted side runs. */
  readonly outsideSandbox?: readonly KitPath[];
  /**
   * Entry points of code that decides verdicts. The digest of verdicts covers these files, the
   * sandbox, the labs' tests, and everything that any of them imports.
   */
  readonly decidesVerdicts?: readonly KitPath[];
  /**
   * Exceptions to that digest. Each path has the files that import it without using it for a
   * verdict. It counts again as soon as any other file of the digest imports it.
   */
  readonly decidesNoVerdict?: Readonly<Record<KitPath, readonly KitPath[]>>;
  /** Reasons by path for code that may use real time or real randomness. No other code may. */
  readonly nondeterministic?: Readonly<Record<KitPath, string>>;
  /** Folders of its tests, besides those in `tests/kit/` that are named like its own folders. */
  readonly tests?: readonly KitPath[];
}

/**
 * An elective is a part without declaring anything: it owns the folders with its name in
 * `harness/guests/`, `harness/protocols/` and `harness/extras/real-cluster/`, except one with its
 * own `part.ts`. Its `lab.ts` may add to that.
 */
export type ElectivePart =
  Partial<Pick<Part, 'needs' | 'addCommands' | 'packages' | 'nondeterministic'>>;
