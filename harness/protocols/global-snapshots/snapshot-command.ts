/**
 * `flotilla snapshot FILE.top FILE.events`: a student's own story of lab 8, and its snapshots.
 *
 * Promises: exit 0 if every snapshot holds each token once, 1 if a rule broke, 2 if a file cannot
 * be played, with its line. The same files, seed and code print the same.
 * Read next: story-file.ts, the format.
 */
import {InProcessHost} from '../../host/in-process-host';
import {Watchdog} from '../../host/limits/watchdog';
import {output} from '../../feedback/report/output';
import {playFiles} from './play-files';
import type {Played} from './play-files';
import {readEvents, readTopology, StoryMistake} from './story-file';
import type {StoryFile} from './story-file';
import {snapshotInWords} from './words';
import {tidy} from '../../feedback/report/look';
import {quoteOwnCode} from '../../feedback/failure/own-code';
import {renderFailure} from '../../feedback/failure/render-failure';
import type {FailureOptions} from '../../feedback/failure/render-failure';
import {renderTrace} from '../../feedback/failure/trace-columns';
import {resultOfRun} from '../../scenario/results';
import {findSubject} from '../../scenario/subject';
import {leave, print} from '../../cli/leave';
import {seedsAsked} from '../../cli/options';
import {readNamedFile} from '../../system/named-file';
import {WrongUse} from '../../system/wrong-use';

export interface SnapshotOptions {
  readonly subject?: string;
  readonly seed?: string;
  readonly trace?: boolean;
  readonly plain?: boolean;
}

export async function snapshotCommand(
  topologyFile: string, eventsFile: string, options: SnapshotOptions,
): Promise<void> {
  const subject = findSubject(options.subject);
  const [seed = 1] = seedsAsked(options.seed) ?? [];
  const look = output.look(options);
  const host = new InProcessHost({watchdog: Watchdog.start()});
  const played = await orWrongUse(async () => {
    const topology = readTopology(read(topologyFile));
    const happenings = readEvents(read(eventsFile), topology);
    return playFiles({name: eventsFile, topology, happenings}, {subject, host, seed});
  });
  const again = [
    'npx flotilla snapshot', topologyFile, eventsFile, '--seed', seed, '--trace',
    ...options.subject === undefined ? [] : ['--subject', options.subject],
  ].join(' ');
  const lines = [
    `Subject: ${subject.name}`, '',
    ...options.trace === true ? [...renderTrace(played.trace, look), ''] : [],
    ...told(played, {...look, quote: quoteOwnCode(played.outcome, subject)}, again),
  ];
  print(...lines);
  await host.close();
  await leave(played.outcome.verdict === 'passed' ? 0 : 1);
}

function told(
  {outcome, definition, snapshots}: Played, look: FailureOptions, again: string,
): string[] {
  if (outcome.notWritten !== undefined) {
    const {functionName, file, line} = outcome.notWritten;
    return [`${functionName}() is not written yet: ${file}:${line}`];
  }
  if (outcome.verdict === 'failed') {
    return renderFailure(resultOfRun(definition, outcome), {...look, replayCommand: again});
  }
  return snapshots.flatMap((one, n) => [...n === 0 ? [] : [''], ...snapshotInWords(one)])
    .map(line => tidy(line, look));
}

/** @throws WrongUse */
function read(name: string): StoryFile {
  try {
    return {name, bytes: readNamedFile(name)};
  } catch (error) {
    if (error instanceof WrongUse) throw error;
    const {code} = error as NodeJS.ErrnoException;
    throw new WrongUse(code === 'ENOENT' ? `there is no file ${name}`
      : `${name} cannot be read (${code})`);
  }
}

async function orWrongUse<T>(play: () => Promise<T>): Promise<T> {
  try {
    return await play();
  } catch (error) {
    if (error instanceof StoryMistake) throw new WrongUse(error.message);
    throw error;
  }
}
