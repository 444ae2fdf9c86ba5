/** Reads the example workflows, and the commands that their head comments tell a person to type. */
import {parse} from 'yaml';
import {readKitFile} from '../../../../harness/parts/kit-files';

export type Values = Readonly<Record<string, string>>;

export interface Step {
  readonly id?: string;
  readonly name?: string;
  readonly if?: string;
  readonly uses?: string;
  readonly run?: string;
  readonly env?: Values;
  readonly with?: Readonly<Record<string, string | boolean>>;
  readonly 'working-directory'?: string;
}

export interface Job {
  readonly 'runs-on': string;
  readonly if?: string;
  readonly env?: Values;
  readonly outputs?: Values;
  readonly strategy?: {readonly matrix: Readonly<Record<string, string | readonly unknown[]>>};
  readonly steps: readonly Step[];
}

export interface Workflow {
  readonly on: unknown;
  readonly permissions: Values;
  readonly env?: Values;
  readonly jobs: Readonly<Record<string, Job>>;
}

/** @param file a path within docs/examples/. */
export function readWorkflow(file: string): Workflow {
  return parse(readKitFile(`docs/examples/${file}`)) as Workflow;
}

export function stepsOf({jobs}: Workflow): readonly Step[] {
  return Object.values(jobs).flatMap(({steps}) => steps);
}

/** Returns the first command in an example's comments that contains these words. */
export function commandInComments(file: string, words: string): string {
  const lines = readKitFile(`docs/examples/${file}`).split('\n');
  const line = lines.find(text => text.startsWith('#   ') && text.includes(words));
  if (line === undefined) throw new Error(`${file} shows no command with "${words}"`);
  return line.slice(1).trim();
}
