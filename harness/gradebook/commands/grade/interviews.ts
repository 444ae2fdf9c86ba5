/**
 * `grade --questions`: three questions about each submission, to ask in person.
 *
 * Read next: exams/ask-class.ts.
 */
import crypto from 'node:crypto';
import {askClass} from '../../exams/ask-class';
import {planRun} from '../../grading/sandbox-plan';
import type {AskedAbout} from '../../model/asked-about';
import type {Grade} from '../../../grade/model/grade';
import {DEFAULT_POLICY} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';
import type {Setup} from './grade-setup';

/** Two minutes with a student are enough for them. */
const QUESTIONS = 3;

/** Questions by submission. Nothing is asked about one that was refused. */
export async function askForInterviews(
  {submissions, run}: Setup, grades: readonly Grade[],
): Promise<ReadonlyMap<string, AskedAbout>> {
  const {jobs, policy, only} = run;
  const sandbox = await planRun(run);
  const refused = new Set(grades.filter(grade => grade.refused !== undefined)
    .map(({submission}) => submission));
  const asked = submissions.filter(({name}) =>
    !refused.has(name) && only?.has(name) !== false);
  const all = await askClass(asked, {
    count: QUESTIONS, secret: chooseSecret(policy), jobs, sandbox, policy,
  });
  return new Map(all.map(one => [one.submission, one]));
}

/** The default secret is in every kit, so a student could work out the questions from it. */
function chooseSecret({hiddenSeeds: {secret}}: Policy): string {
  const isKnown = secret === '' || secret === DEFAULT_POLICY.hiddenSeeds.secret;
  return isKnown ? crypto.randomUUID() : secret;
}
