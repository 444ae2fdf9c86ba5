/**
 * Writes the commands that a refused release advises.
 *
 * Promises: each keeps the options of the refused command, so it makes the copy that was meant.
 * Read next: early-solutions.ts.
 */
import {shellOption, shellWord} from '../../../system/shell-option';
import type {AskedChoice} from '../../../handout/carried-choice';
import type {AdvisedRelease} from './early-solutions';

interface SharedOptions {
  readonly unlock?: readonly string[];
  readonly proof: string | false;
  readonly anyway?: boolean | undefined;
}

export function writeCourseRelease(
  options: SharedOptions & {readonly course?: string | undefined}, advised: AdvisedRelease,
): string {
  return [
    'npx flotilla course release', ...advised.labs.split(',').filter(range => range !== ''),
    ...writeValues({course: options.course}), ...writeShared(options, advised),
  ].join(' ');
}

export function writeHandout(
  options: SharedOptions & {readonly out: string; readonly policy: string | undefined},
  asked: AskedChoice, advised: AdvisedRelease,
): string {
  const {out, policy} = options;
  const {comments, guidance, assistant, answers, unlock} = asked;
  const labs = advised.labs || undefined;
  return [
    'npx flotilla handout', ...writeValues({out, policy, comments, guidance, assistant, labs}),
    ...answers === undefined ? [] : [answers ? '--answers' : '--no-answers'],
    ...writeShared({...options, unlock}, advised),
  ].join(' ');
}

function writeShared(options: SharedOptions, advised: AdvisedRelease): readonly string[] {
  const words: string[] = [];
  if (options.proof === false) words.push('--no-proof');
  else if (options.proof !== 'all') words.push(shellOption('--proof', options.proof));
  if (options.anyway === true) words.push('--anyway');
  const unlock = [...options.unlock ?? [], ...advised.unlock];
  if (unlock.length > 0) words.push('--unlock', ...unlock.map(shellWord));
  if (advised.hunts) words.push('--hunts');
  return words;
}

function writeValues(valuesByName: Record<string, string | undefined>): readonly string[] {
  return Object.entries(valuesByName)
    .flatMap(([name, value]) => (value === undefined ? [] : [shellOption(`--${name}`, value)]));
}
