/**
 * The box of one real server of lab 6 or 12: TypeScript in this process, or a program beside it.
 *
 * Promises: the program stays in this process's group, so whoever ends the group ends both.
 * Read next: own-machine.ts; scenario/programs/program-host.ts.
 */
import {spawn} from 'node:child_process';
import type {BoxSpec, Host} from '../../../host/box';
import {InProcessHost} from '../../../host/in-process-host';
import {Watchdog} from '../../../host/limits/watchdog';
import {patienceFor} from '../../../scenario/programs/home-host';
import {variablesOfProcess} from '../../../scenario/programs/languages';
import {utf8Locale} from '../../../scenario/programs/utf8-locale';
import {ProgramHost} from '../../../scenario/programs/program-host';
import {findSubject, modulesOf} from '../../../scenario/subject';
import type {ServerProgram} from '../../../scenario/subject';
import {endOwnGroup} from '../../../system/processes/process-group';
import type {ServerOptions} from '../server-options';

export interface OwnBox {
  readonly host: Pick<Host, 'newBox' | 'step'>;
  readonly spec: BoxSpec;
}

/** An input that takes longer than this never ends. */
const INPUT_MS_MOST = 10_000;
/** One answer may have a snapshot for the disk and for each follower. */
const ANSWER_CHARACTERS_MOST = 256 * 1024 * 1024;
const SIGNALS_OF_PEOPLE: ReadonlySet<NodeJS.Signals | null> = new Set(['SIGKILL', 'SIGTERM']);

/** @param died is called if the program ends, even between two inputs. */
export function startOwnBox(
  {self, subject, program, code}: ServerOptions, died: (error: unknown) => void,
): OwnBox {
  if (program !== undefined) {
    return {
      host: startProgram(program, died),
      spec: {id: self, program: '', modules: {}, isProgram: true},
    };
  }
  const {lab, guestFile} = code!;
  const modules = modulesOf(findSubject(subject), lab);
  return {
    host: new InProcessHost({watchdog: Watchdog.start(INPUT_MS_MOST)}),
    spec: {id: self, program: guestFile, modules, isRealTime: true},
  };
}

function startProgram(program: ServerProgram, died: (error: unknown) => void): ProgramHost {
  const [file, ...words] = program.words;
  const env = {...process.env, ...variablesOfProcess(1), ...utf8Locale()};
  const child = spawn(file, words, {cwd: program.folder, env, windowsHide: true});
  child.once('exit', (_code, signal) => {
    if (!child.killed && SIGNALS_OF_PEOPLE.has(signal)) endOwnGroup();
  });
  const kill = (): void => {
    child.kill('SIGKILL');
    setImmediate(() => died(host.death));
  };
  const host: ProgramHost = new ProgramHost({child, kill}, {
    ...patienceFor(program), answerMs: INPUT_MS_MOST, lineCharacters: ANSWER_CHARACTERS_MOST,
  });
  return host;
}
