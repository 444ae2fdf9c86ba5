/**
 * What `flotilla versions` runs on each Node.js, and how it judges what came of it.
 *
 * Promises: every check is a command that a person can run again, and is judged by what it printed.
 * A score must be the one that the Node.js gives that runs this program.
 * Read next: versions.ts, which runs them.
 */
import fs from 'node:fs';
import path from 'node:path';
import {samplesFolder} from '../../gradebook/grading/make-samples';
import {root} from '../../host/register.js';
import type {Grade} from '../../grade/model/grade';
import {sandboxKey} from '../../grade/model/sandbox-identity';
import {run} from '../../system/processes/run-command';
import type {Program, Ran} from '../../system/processes/run-command';
import type {NodeBinary} from './versions-binaries';
import {ATTACKS_BY_NODE} from './versions-sizes';
import type {GradedSample, Size} from './versions-sizes';

export interface Outcome {
  readonly state: 'passed' | 'failed' | 'skipped';
  /** For the table: '175 passed'. */
  readonly said: string;
  /** Why it did not pass, and what was seen. */
  readonly why?: string;
}

export interface CheckOptions {
  readonly node: NodeBinary;
  /** An empty folder, which goes when all is over. */
  readonly folder: string;
  /** What the Node.js that runs this program makes of the sample. */
  readonly expected: Promise<Sampled>;
  readonly size: Size;
}

interface Check {
  readonly title: string;
  run(options: CheckOptions): Promise<Outcome>;
}

/** A sample's grade, or what was printed instead. */
export type Sampled = Pick<Grade, 'sandbox' | 'points'> & {readonly by: string} | Ran;

const FLOTILLA = 'harness/cli/flotilla.js';
const MOCHA = path.relative(root, require.resolve('mocha/bin/mocha.js'));
const GUEST_START = 'tests/kit/host/process/guest-start.long.spec.ts';
/** Only what hangs takes so long. */
const MINUTES_MOST = 15;
const LINES_SHOWN = 25;

export const LABS_TITLE = 'labs';
export const SUBMISSION_TITLE = 'a submission';
export const CLUSTER_TITLE = 'a cluster';

export const CHECKS: readonly Check[] = [
  {
    title: LABS_TITLE,
    run: async ({node, size}) => judgeLabs(await start(node, [FLOTILLA, 'test', ...size.labs])),
  },
  {
    title: SUBMISSION_TITLE,
    run: async ({node, folder, expected, size}) =>
      sameGrade(await gradeOf(node, folder, size.graded), await expected),
  },
  {
    title: 'attacks',
    run: async ({node}) => allContained(await start(
      node, [MOCHA, 'tests/kit/attacks/attacks.long.spec.ts'],
      {ATTACKS: `^(${ATTACKS_BY_NODE.join('|')})$`})),
  },
  {
    title: 'watchdog',
    run: async ({node, size}) => judgeMocha(await start(node, [MOCHA, ...size.watchdogTests])),
  },
  {
    title: 'Deno',
    run: async ({node}) => judgeMocha(await start(node, [MOCHA, GUEST_START, '--grep', 'Deno'])),
  },
  {
    title: CLUSTER_TITLE,
    run: ({node, folder}) => tryCluster(folder, words => start(node, words)),
  },
];

/** Whatever it starts by the name of `node` is the same version. */
function start(
  {program}: NodeBinary, words: readonly string[], variables: NodeJS.ProcessEnv = {},
): Promise<Ran> {
  const given = Object.entries(variables).map(([name, value]) => `${name}='${value}' `).join('');
  const PATH = [path.dirname(program), process.env['PATH']].join(path.delimiter);
  const started: Program = {
    command: `${given}${program} ${words.join(' ')}`, program, words,
    variables: {...variables, PATH}, minutesMost: MINUTES_MOST,
  };
  return run(root, started);
}

/** A way to run programs of the kit; the words are those after `node`. */
export type StartKit = (words: readonly string[]) => Promise<Ran>;

/** @param folder an empty one, for the cluster's data. */
export async function tryCluster(folder: string, startKit: StartKit): Promise<Outcome> {
  const ran = await startKit([
    '-r', './harness/host/register.js', 'harness/tools/versions/versions-cluster.ts', folder,
  ]);
  return judge(ran, /^answered (\d+) commands; S2 was killed, and came back$/m, 'answered');
}

/** The sample, graded in the best sandbox that this machine allows. */
export function gradeOf(node: NodeBinary, folder: string, graded: GradedSample): Promise<Sampled> {
  return gradeSample(folder, graded, {
    by: `Node.js ${node.version}`, startKit: words => start(node, words),
  });
}

/** @param by the program that runs the kit, for people. */
export async function gradeSample(folder: string, graded: GradedSample, {by, startKit}: {
  readonly by: string; readonly startKit: StartKit;
}): Promise<Sampled> {
  const {sample, lab, points} = graded;
  const [file, policy] = [path.join(folder, 'grade.json'), path.join(folder, 'policy.json')];
  if (points !== undefined) fs.writeFileSync(policy, JSON.stringify({labs: {[lab]: {points}}}));
  const submission = path.join(samplesFolder(), sample);
  const ran = await startKit([
    FLOTILLA, 'grade-one', submission, '--lab', lab, '--format', 'json', '--out', file,
    ...points === undefined ? [] : ['--policy', policy],
    // Wine 8 starts no Deno, and the kit's copy there has other samples than this one.
    '--allow-unconfined',
  ]);
  if (ran.code !== 0) return ran;
  return {...JSON.parse(fs.readFileSync(file, 'utf8')) as Grade, by};
}

/** Systems without a sandbox must come to the same points as others. */
export function samePoints(seen: Sampled, expected: Sampled): Outcome {
  if ('command' in seen) return failed(seen);
  if ('command' in expected) return failed(expected);
  const said = `${seen.points} points, tier ${sandboxKey(seen.sandbox)}`;
  if (seen.points === expected.points) return {state: 'passed', said};
  const why = `${seen.by}: ${seen.points} points; ${expected.by}: ${expected.points} points`;
  return {state: 'failed', said, why};
}

export function sameGrade(seen: Sampled, expected: Sampled): Outcome {
  if ('command' in seen) return failed(seen);
  if ('command' in expected) return failed(expected);
  const {points, sandbox: {tier, isSecure, name}, by} = seen;
  const said = `${points} points, tier ${sandboxKey(seen.sandbox)}`;
  const due = `${expected.points} points, tier ${sandboxKey(expected.sandbox)}`;
  if (said !== due) return {state: 'failed', said, why: `${by}: ${said}; ${expected.by}: ${due}`};
  if (isSecure) return {state: 'passed', said};
  const why = `there is no secure sandbox here, only tier ${tier}: ${name}`;
  return {state: 'skipped', said, why};
}

/** Attacks say themselves how many there were, and which need a sandbox that is not here. */
export function allContained(ran: Ran): Outcome {
  const outcome = judge(ran, /^ {2}(\d+) of \d+ contained/m, 'contained');
  const [, why] = /contained; (.*)$/m.exec(ran.output) ?? [];
  if (outcome.state === 'failed' || why === undefined) return outcome;
  return {...outcome, state: 'skipped', why};
}

export function judgeLabs(ran: Ran): Outcome {
  return judge(ran, /^(\d+) passed, 0 failed$/m, 'passed');
}

function judgeMocha(ran: Ran): Outcome {
  return judge(ran, /^ {2}([1-9]\d*) passing\b/m, 'passed');
}

/** @param pattern what a success prints; the table has the number in it, followed by `what`. */
export function judge(ran: Ran, pattern: RegExp, what: string): Outcome {
  const [, found] = pattern.exec(ran.output) ?? [];
  if (ran.code !== 0 || found === undefined) return failed(ran);
  // Whoever runs the same would see it, and wonder.
  const warning = /^\(node:\d+\) .*Warning: .*$/m.exec(ran.output);
  if (warning === null) return {state: 'passed', said: `${found} ${what}`};
  return {state: 'failed', said: 'a warning', why: `${ran.command}\n  ${warning[0]}`};
}

function failed({command, code, output}: Ran): Outcome {
  const end = output.trimEnd().split('\n').slice(-LINES_SHOWN).map(line => `  ${line}`).join('\n');
  const how = code === null ? 'was ended by a signal' : `ended with code ${code}`;
  return {state: 'failed', said: 'FAILED', why: `${command}\n  ${how}:\n${end}`};
}
