/**
 * Checks the JDK on a student's machine, before the kit builds with it.
 *
 * Promises: every JDK that cannot build and run the program is refused in one line.
 * Read next: home-build.ts; java-errors.ts.
 */
import {spawnSync} from 'node:child_process';
import {WrongUse} from '../../system/wrong-use';
import {cut, escapeControls} from '../../world/text-layout';
import {withoutJavaNotices} from './jvm-output';
import {JAVA} from './languages';
import {isNewer, javaMajor, versionIn} from './versions';

const OLDEST = javaMajor(JAVA.oldestVersion);
const ADVICE = `Install a JDK of version ${OLDEST} or later, and put its bin folder on the PATH`;
const REASON_SHOWN = 120;

/** A build ends before the JVM's optimising compiler pays off, so javac runs without it. */
export const QUICK_JAVAC = '-J-XX:TieredStopAtLevel=1';

/**
 * The grader's javac reads and writes UTF-8, and speaks English. These options make javac do the
 * same at home. JDK 19 has renamed the property for standard error.
 */
export const JAVAC_OPTIONS_AT_HOME = [
  'user.language=en', 'file.encoding=UTF-8', 'sun.stderr.encoding=UTF-8', 'stderr.encoding=UTF-8',
].map(property => `-J-D${property}`).concat(QUICK_JAVAC);

export interface JavaNeeds {
  /** The command that compiles: 'javac'. */
  readonly compiler: string;
  /** The command that runs the classes. It is undefined if a course starts them in another way. */
  readonly runtime: string | undefined;
  /** A program without the starter may be written for any version. */
  readonly usesStarter: boolean;
  /** The classes are built for this version, or for the compiler's own if that is older. */
  readonly target?: string | undefined;
}

export function isJavaTool(command: string, name: 'java' | 'javac'): boolean {
  return command.split(/[\\/]/).at(-1)!.replace(/\.exe$/i, '') === name;
}

/** Returns the compiler's version. @throws WrongUse */
export function checkJdk({compiler, runtime, usesStarter, target}: JavaNeeds): string {
  const compilerVersion = askVersion(compiler);
  const major = javaMajor(compilerVersion);
  if (usesStarter && isNewer(JAVA.oldestVersion, compilerVersion)) {
    throw new WrongUse(`"${compiler}" is version ${major}, which is too old for the starter. ` +
      `${ADVICE}, before the older one`);
  }
  if (runtime === undefined) return compilerVersion;
  const runtimeMajor = javaMajor(askVersion(runtime));
  const classesMajor = Math.min(major, javaMajor(target ?? compilerVersion));
  if (runtimeMajor < classesMajor) {
    throw new WrongUse(`"${runtime}" is version ${runtimeMajor}, and cannot run the classes of ` +
      `"${compiler}" ${major}. Put the bin folder of that JDK first on the PATH`);
  }
  return compilerVersion;
}

/** Without a JDK, macOS still has both commands, but they only print an error. */
function askVersion(command: string): string {
  // Java 8 knows only the option with one dash.
  const {status, error, stdout, stderr} = spawnSync(command, ['-version'], {encoding: 'utf8'});
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT') {
    throw new WrongUse(`Java needs a JDK, and there is no "${command}" on the PATH. ${ADVICE}`);
  }
  const output = error?.message ?? stdout + stderr;
  const version = status === 0 ? versionIn(output) : undefined;
  if (version !== undefined) return version;
  const [firstLine = ''] = withoutJavaNotices(output).trim().split(/\r?\n/);
  const said = firstLine === '' ? '' : ` (${escapeControls(cut(firstLine, REASON_SHOWN))})`;
  throw new WrongUse(`Java needs a JDK, and "${command}" does not work${said}. ${ADVICE}`);
}
