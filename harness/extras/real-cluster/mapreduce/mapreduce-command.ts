/**
 * `flotilla mapreduce`: the files of lab 10 do a job for real, a process for each worker.
 *
 * Promises: exit 0 with the result, in a file or on the terminal; 1 if the code has no result; 2 if
 * a file cannot be read or written, and then nothing was begun; 130 after a Ctrl-C. No process is
 * left behind, and what is only for people goes to the other stream than the result.
 * Read next: job-run.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {counted} from '../../../world/text-layout';
import {JobFailed, JobRun} from './job-run';
import type {TextPiece} from './text-pieces';
import {piecesOf} from './text-pieces';
import {findSubject} from '../../../scenario/subject';
import {EXIT} from '../../../cli/exit-codes';
import {Interrupts} from '../../../cli/interrupts';
import {leave} from '../../../cli/leave';
import {wholeNumber} from '../../../cli/options';
import {hearTypedLines} from '../../../cli/typed-input';
import {refuseInputAsOutput} from '../../../system/others-files';
import {progress} from '../../../system/progress';
import {WrongUse} from '../../../system/wrong-use';

interface Given {
  readonly workers?: string;
  readonly job?: string;
  readonly out?: string;
  readonly subject?: string;
}

const WORKERS_MOST = 64;
const PIECE_BYTES_LEAST = 16 * 1024;
const PIECE_BYTES_MOST = 4 * 1024 * 1024;
/** So that the slowest task is a small part of the whole. */
const PIECES_A_WORKER = 4;
const REDRAWN_EVERY_MS = 100;

export async function mapReduceCommand(files: readonly string[], given: Given): Promise<void> {
  const workers = wholeNumber(given.workers ?? '4', '--workers', 1, WORKERS_MOST);
  const {job = 'words', out} = given;
  if (job !== 'words' && job !== 'index') {
    throw new WrongUse(`--job takes words or index, not "${job}"`);
  }
  const subject = findSubject(given.subject);
  const pieces = cut(files, workers);
  if (out !== undefined) expectWritable(out, files);
  // What is given to a worker at once should not grow with the files.
  const reduces = Math.max(workers, Math.ceil(bytesOf(pieces) / PIECE_BYTES_MOST));
  const run = new JobRun({
    job, workers, pieces, reduces, subject: subject.named ?? subject.name,
    tell,
  });
  const beganMs = performance.now();
  const drawing = setInterval(() => progress.show(`map ${run.progress.maps} of ${pieces.length}, ` +
    `reduce ${run.progress.reduces} of ${reduces}`), REDRAWN_EVERY_MS);
  void new Interrupts(() => undefined).listen().first.then(() => {
    run.end();
    process.exit(EXIT.interrupted);
  });
  hearTypedLines(line => {
    if (line !== '') tell(`${line}: ${run.carryOut(line)}`);
  });
  try {
    const lines = await run.run();
    write(lines, out);
    const seconds = ((performance.now() - beganMs) / 1_000).toFixed(1);
    tell(`${counted(lines.length, 'word')} in ${counted(files.length, 'file')}, by ` +
      `${counted(workers, 'worker')} in ${seconds} s${out === undefined ? '' : `: ${out}`}`);
    clearInterval(drawing);
    return await leave(0);
  } catch (error) {
    if (!(error instanceof JobFailed)) throw error;
    process.stderr.write(`flotilla: ${error.message}\n`);
    return leave(1);
  }
}

/** Small enough that all workers have something to do. @throws UnusableFile */
function cut(files: readonly string[], workers: number): readonly TextPiece[] {
  const bytes = files.reduce((sum, file) =>
    sum + (fs.statSync(file, {throwIfNoEntry: false})?.size ?? 0), 0);
  const size = Math.ceil(bytes / (workers * PIECES_A_WORKER));
  const pieceBytes = Math.min(PIECE_BYTES_MOST, Math.max(PIECE_BYTES_LEAST, size));
  return files.flatMap(file => piecesOf(file, pieceBytes));
}

function bytesOf(pieces: readonly TextPiece[]): number {
  return pieces.reduce((sum, {from, to}) => sum + to - from, 0);
}

/** Before the work, and not after it. @throws WrongUse */
function expectWritable(out: string, files: readonly string[]): void {
  const folder = path.dirname(path.resolve(out));
  if (fs.statSync(out, {throwIfNoEntry: false})?.isDirectory() === true) {
    throw new WrongUse(`--out ${out} is a folder: name a file`);
  }
  if (!fs.existsSync(folder)) throw new WrongUse(`--out ${out}: there is no folder ${folder}`);
  refuseInputAsOutput('--out', out, files);
}

function write(lines: readonly string[], out: string | undefined): void {
  const text = lines.map(line => `${line}\n`).join('');
  if (out === undefined) {
    process.stdout.write(text);
    return;
  }
  try {
    fs.writeFileSync(out, text);
  } catch (error) {
    throw new WrongUse(`--out ${out} cannot be written: ${(error as Error).message}`);
  }
}

function tell(line: string): void {
  process.stderr.write(`${line}\n`);
}
