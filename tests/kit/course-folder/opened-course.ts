/** A running `course open`, and the requests that its page would send. */
import {spawn} from 'node:child_process';
import type {ChildProcessWithoutNullStreams} from 'node:child_process';
import {once} from 'node:events';
import {MARKING_PATHS} from '../../../harness/instructor/marking/edits/protocol';
import type {
  Edit, EditAnswer, LabMarking, SubjectMarks,
} from '../../../harness/instructor/marking/edits/protocol';
import {program} from '../cli/run-flotilla';
import {eventually, within} from '../waiting';

const ADDRESS = /^Open (\S+)\/$/m;

export class OpenedCourse {
  output = '';
  /** Resolves with the exit code, or with the signal that has ended the command. */
  readonly ended: Promise<number | string>;
  private readonly command: ChildProcessWithoutNullStreams;
  private editCount = 0;

  private constructor(words: readonly string[], hasOwnGroup: boolean) {
    this.command = spawn(process.execPath, words, {detached: hasOwnGroup});
    for (const stream of [this.command.stdout, this.command.stderr]) {
      stream.on('data', chunk => {
        this.output += String(chunk);
      });
    }
    this.ended = once(this.command, 'close').then(([code, signal]) => (code ?? signal) as string);
  }

  /** @param preload a script that runs in the command's process before the command. */
  static async start(
    folder: string, {lab = 1, preload = '', port = '', hasOwnGroup = false} = {},
  ): Promise<OpenedCourse> {
    const opened = new OpenedCourse([
      ...preload === '' ? [] : ['-r', preload],
      program, 'course', 'open', String(lab), '--course', folder,
      ...port === '' ? [] : ['--port', port],
    ], hasOwnGroup);
    await eventually('the command prints its address', () => {
      if (opened.command.exitCode !== null) throw new Error(opened.output);
      return ADDRESS.test(opened.output);
    });
    return opened;
  }

  /** It has the key, and no slash at its end. */
  get address(): string {
    return ADDRESS.exec(this.output)![1]!;
  }

  async get(place: string): Promise<string> {
    const response = await fetch(this.address + place);
    return response.text();
  }

  async marksOf(label: string): Promise<SubjectMarks> {
    const {students} = JSON.parse(await this.get(MARKING_PATHS.lab)) as LabMarking;
    const {key} = students.find(student => student.label.includes(label))!;
    const text = await this.get(`${MARKING_PATHS.subject}?key=${encodeURIComponent(key)}`);
    return JSON.parse(text) as SubjectMarks;
  }

  /** Makes the edit that a page would make of what it shows now. */
  async edit(label: string, kind: 'comment' | 'adjustment', value: string): Promise<Edit> {
    const {key, entries, seenOnEmptyLine} = await this.marksOf(label);
    const {address, seen} = entries.find(entry => entry.address.kind === kind) ??
      {address: {kind}, seen: seenOnEmptyLine};
    const edit = {type: 'set', subject: key, address, seen, value} as const;
    const id = `test-edit-${++this.editCount}`;
    return kind === 'comment' ? {...edit, id} : {...edit, id, reason: 'oral check'};
  }

  async send(edit: Edit): Promise<EditAnswer> {
    const options = {method: 'POST', body: JSON.stringify(edit)};
    const response = await fetch(this.address + MARKING_PATHS.save, options);
    return await response.json() as EditAnswer;
  }

  /** A terminal signals the command's children too. This needs `hasOwnGroup`. */
  pressCtrlC(): Promise<number | string> {
    process.kill(-this.command.pid!, 'SIGINT');
    return within('the command ends', this.ended, () => this.output);
  }

  stop(signal: NodeJS.Signals = 'SIGKILL'): Promise<number | string> {
    this.command.kill(signal);
    return within('the command ends', this.ended, () => this.output);
  }
}
