/**
 * Runs a workflow's own steps on this machine, as GitHub Actions would.
 *
 * Promises: each job starts with a fresh clone, so it sees only what was committed. An action, an
 * expression or a condition that this file does not know is an error.
 * Read next: mock-github.ts.
 */
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {runGit} from './mock-github';
import type {Job, Step, Values, Workflow} from './workflow-file';

/** The values of expressions, by their whole names: 'steps.list.outputs.repositories'. */
type Context = Record<string, string>;

export interface RunnerOptions {
  /** The repository that has the workflow. */
  readonly repository: string;
  /** The runner's own folder. */
  readonly folder: string;
  readonly env: NodeJS.ProcessEnv;
}

export interface WorkflowRun {
  /** The output of each step that failed. */
  readonly failures: readonly string[];
  /** This folder has a folder for each artifact. */
  readonly artifacts: string;
}

export class WorkflowRunner {
  private readonly workspace: string;
  private readonly temporary: string;
  private readonly artifacts: string;
  private failures: string[] = [];

  constructor(private readonly workflow: Workflow, private readonly options: RunnerOptions) {
    this.workspace = path.join(options.folder, 'workspace');
    this.temporary = path.join(options.folder, 'temporary');
    this.artifacts = path.join(options.folder, 'artifacts');
  }

  run(inputs: Values = {}): WorkflowRun {
    this.failures = [];
    makeEmpty(this.artifacts);
    const context = {
      ...withPrefix('inputs', inputs), ...withPrefix('env', this.workflow.env),
      'runner.temp': this.temporary,
    };
    for (const [name, job] of Object.entries(this.workflow.jobs)) {
      if (!holds(job.if, context, {hasFailed: this.failures.length > 0})) continue;
      for (const matrix of matrixOf(job, context)) {
        const outputs = this.runJob(job, {...context, ...matrix});
        Object.assign(context, withPrefix(`needs.${name}.outputs`, outputs));
      }
    }
    return {failures: this.failures, artifacts: this.artifacts};
  }

  private runJob(job: Job, context: Context): Values {
    makeEmpty(this.workspace);
    makeEmpty(this.temporary);
    const failedBefore = this.failures.length;
    for (const step of job.steps) {
      if (!holds(step.if, context, {hasFailed: this.failures.length > failedBefore})) continue;
      if (step.uses === undefined) this.runScript(step, context);
      else this.runAction(step.uses, filledIn(step.with, context));
    }
    return filledIn(job.outputs, context);
  }

  private runScript(step: Step, context: Context): void {
    const outputFile = path.join(this.temporary, 'output');
    fs.writeFileSync(outputFile, '');
    const {status, stdout, stderr} = spawnSync('bash', ['-e', '-c', fill(step.run!, context)], {
      cwd: path.join(this.workspace, step['working-directory'] ?? ''), encoding: 'utf8',
      env: {
        ...this.options.env, ...this.workflow.env, ...filledIn(step.env, context),
        GITHUB_OUTPUT: outputFile, RUNNER_TEMP: this.temporary,
        GITHUB_SHA: runGit(this.options.repository, 'rev-parse', 'HEAD'),
      },
    });
    if (status !== 0) this.failures.push(`${step.name ?? step.run}: ${stdout}${stderr}`);
    context[`steps.${step.id}.outcome`] = status === 0 ? 'success' : 'failure';
    for (const [, name, value] of fs.readFileSync(outputFile, 'utf8').matchAll(/^(\w+)=(.*)/gm)) {
      context[`steps.${step.id}.outputs.${name}`] = value!;
    }
  }

  private runAction(uses: string, inputs: Values): void {
    const [action] = uses.split('@');
    const {path: place = '.', name = 'github-pages', pattern = ''} = inputs;
    if (action === 'actions/checkout') {
      runGit(this.workspace, 'clone', '--shared', this.options.repository, place);
    } else if (action === 'actions/upload-artifact' || action === 'actions/upload-pages-artifact') {
      this.upload(name, place.trim().split('\n'));
    } else if (action === 'actions/download-artifact') {
      for (const artifact of filesMatching(path.join(this.artifacts, pattern))) {
        fs.cpSync(artifact, path.join(this.workspace, place), {recursive: true});
      }
    } else if (action !== 'actions/setup-node' && action !== 'actions/deploy-pages') {
      throw new Error(`the runner does not know the action ${uses}`);
    }
  }

  /** An artifact begins at the folder that its paths share, or inside its only folder. */
  private upload(name: string, patterns: readonly string[]): void {
    const places = patterns.map(pattern => path.resolve(this.workspace, pattern));
    let top = places[0]!;
    if (fs.statSync(top, {throwIfNoEntry: false})?.isDirectory() !== true) top = path.dirname(top);
    while (!places.every(place => place.startsWith(top))) top = path.dirname(top);
    for (const file of places.flatMap(filesMatching)) {
      fs.cpSync(file, path.join(this.artifacts, name, path.relative(top, file)), {
        recursive: true, filter: source => !path.basename(source).startsWith('.'),
      });
    }
  }
}

function makeEmpty(folder: string): void {
  removeFolder(folder);
  fs.mkdirSync(folder, {recursive: true});
}

/** The last name of the pattern may have one star. */
function filesMatching(pattern: string): readonly string[] {
  const [start = '', end] = path.basename(pattern).split('*');
  const folder = path.dirname(pattern);
  const names = fs.existsSync(folder) ? fs.readdirSync(folder) : [];
  return names
    .filter(name => (end === undefined ? name === start : name.startsWith(start)))
    .filter(name => name.endsWith(end ?? ''))
    .map(name => path.join(folder, name));
}

function withPrefix(prefix: string, values: Values = {}): Context {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => [`${prefix}.${name}`, value]));
}

function valueOf(expression: string, context: Context): string {
  if (!/^[\w.-]+$/.test(expression)) throw new Error(`the runner cannot evaluate ${expression}`);
  // The mock of gh tells the tokens apart by their names.
  return expression.startsWith('secrets.') ? expression : context[expression] ?? '';
}

function fill(text: string, context: Context): string {
  return text.replace(/\$\{\{ (.*?) \}\}/g, (_, inside: string) => valueOf(inside, context));
}

function filledIn(values: object | undefined, context: Context): Values {
  return Object.fromEntries(
    Object.entries(values ?? {}).map(([name, value]) => [name, fill(String(value), context)]));
}

function holds(
  condition: string | undefined, context: Context, {hasFailed}: {readonly hasFailed: boolean},
): boolean {
  const terms = condition?.replace(/^\$\{\{ (.*) \}\}$/, '$1').split(' && ') ?? [];
  const comparisons = terms.filter(term => term !== 'always()' && term !== '!cancelled()');
  if (hasFailed && comparisons.length === terms.length) return false;
  return comparisons.every(term => {
    const [, name = term, value] = /^(\S+) != '(.*)'$/.exec(term) ?? [];
    return valueOf(name, context) !== value;
  });
}

function matrixOf({strategy}: Job, context: Context): readonly Context[] {
  let combinations: Context[] = [{}];
  for (const [name, given] of Object.entries(strategy?.matrix ?? {})) {
    const values = typeof given !== 'string' ? given
      : JSON.parse(fill(given.replace(/fromJSON\((.*)\)/, '$1'), context)) as unknown[];
    combinations = combinations.flatMap(combination =>
      values.map(value => ({...combination, [`matrix.${name}`]: String(value)})));
  }
  return combinations;
}
