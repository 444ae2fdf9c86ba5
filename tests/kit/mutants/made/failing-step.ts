/**
 * Narrows a lab's results to those that a student sees who follows the page step by step.
 *
 * Read next: named-first.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {readTestCommand} from '../../../../harness/progress/command-reader';
import {fullTitleOf} from '../../../../harness/report/scenario-list';
import type {Judged} from '../../../../harness/scenario/diagnosis';
import {handoutOf} from '../../../../harness/scenario/outcome';
import {describeScenario} from '../../../../harness/scenario/results';

/** Returns the tests of the page's first `--grep` command that fails, if one does. */
export function firstFailingStep(judged: readonly Judged[]): readonly Judged[] | undefined {
  const page = path.join(root, handoutOf(describeScenario(judged[0]!.definition)));
  return fs.readFileSync(page, 'utf8').split('\n')
    .flatMap(line => readTestCommand(line)?.options.get('grep') ?? [])
    .map(words => judged.filter(({definition}) => fullTitleOf(definition).includes(words)))
    .find(step => step.some(({verdict}) => verdict === 'failed'));
}
