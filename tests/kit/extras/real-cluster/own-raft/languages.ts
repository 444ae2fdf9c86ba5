/** Skips a test whose language this machine lacks. */
import {spawnSync} from 'node:child_process';
import {onThisSystem} from '../../../../../harness/scenario/programs/python-command';
import {needJdk} from '../../../protocols/own-raft/programs';
import {skipBecause} from '../../../skip';

const QUESTIONS_BY_FILE: Readonly<Record<string, readonly [string, string]>> = {
  'raft.py': ['python3', '--version'],
  'raft.go': ['go', 'version'],
};

export function needLanguage(test: Mocha.Context, file: string): void {
  if (file === 'Raft.java') return needJdk(test);
  const question = QUESTIONS_BY_FILE[file];
  if (question === undefined) return;
  const [tool, ...words] = onThisSystem(question);
  if (spawnSync(tool, words).status !== 0) skipBecause(test, `needs ${question[0]}`);
}
