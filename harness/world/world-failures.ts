/**
 * The failures a world itself finds, whatever protocol runs in it.
 *
 * Read next: lab-failure.ts.
 */
import {ProgramDied} from '../host/box';
import type {BoxId, HostDied} from '../host/box';
import {LabFailure} from './lab-failure';

const ERROR_LINES_SHOWN = 8;

export function hostFailure(error: HostDied): LabFailure {
  if (error instanceof ProgramDied) return programFailure(error);
  return new LabFailure({
    kind: 'contract', rule: 'process-answers', form: error.cause, cause: error.cause,
    claim: `The servers' process gave no answer — ${error.message}.`,
  });
}

export function programFailure(death: ProgramDied): LabFailure {
  const {message, cause, errorLines, stackOfProgram: stack} = death;
  // Python names its error last, and most other languages name it first.
  const half = ERROR_LINES_SHOWN / 2;
  const shown = errorLines.length <= ERROR_LINES_SHOWN ? errorLines
    : [...errorLines.slice(0, half), ...errorLines.slice(-half)];
  return new LabFailure({
    kind: 'contract', rule: 'program-speaks-the-protocol', cause,
    form: message.split(' — ').at(-1) ?? '', claim: `The program ${message}.`,
    facts: shown.map(what => ({who: 'stderr', what})),
    ...stack.length > 0 && {stack},
    why: {
      source: 'labs/12-own-raft/programs.md',
      text: 'The kit knows a program only by its answers: one line of JSON for each line of input.',
    },
  });
}

export function tooManyInputs(limit: number, atMs: number, when = 'by'): LabFailure {
  return new LabFailure({
    kind: 'cost', rule: 'events-come-to-an-end', form: when, instance: `${atMs}ms`,
    claim: `Too many events: ${limit} ${when} t=${atMs}ms, and still more on their way.`,
    why: {
      source: '§5.3',
      text: 'Some code answers each message with several more, or never stops sending.',
    },
  });
}

export function sentToNobody(from: BoxId, to: BoxId, known: readonly BoxId[]): LabFailure {
  return new LabFailure({
    kind: 'contract', rule: 'sends-to-known-servers',
    claim: `${from} sent a message to ${JSON.stringify(to)} — there is no such server.`,
    facts: [{who: 'servers', what: known.join(', ')}],
  });
}
