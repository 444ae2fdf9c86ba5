/**
 * `flotilla replay <token>`: the failing world again, with every step.
 *
 * Promises: says whether the subject's code is still what it was when the token was printed: the
 * same code gives the same run, changed code the same faults in a new run.
 * Read next: scenario/token.ts.
 */
import {Watchdog} from '../host/watchdog';
import {chooseLook, tidy} from '../report/look';
import {renderFailure} from '../report/render-failure';
import {renderTrace} from '../report/trace-columns';
import {findLab} from '../scenario/labs';
import {scenarioOf} from '../scenario/played-story';
import {isRandom} from '../scenario/definition';
import type {ScenarioDefinition} from '../scenario/definition';
import {resultOfRun} from '../scenario/results';
import {runSeed} from '../scenario/run';
import {findSubject} from '../scenario/subject';
import {kitVersion, replaysExactly} from '../scenario/token';
import type {Token} from '../scenario/token';
import {passedOverLines} from '../stories/passed-over-acts';
import type {AnyAct, Story} from '../stories/story';
import {refuseAbsentLabs} from './absent-labs';
import {shrinkFailure} from '../runner/told-in-short';
import {leave} from './leave';
import {digestOf, writtenDigest} from '../runner/subject-digest';
import {isStoryFile, storyIn} from '../runner/story-file';
import {hostFor} from '../runner/lab-run';
import {withProgramFor} from './options';
import {loadDiagnosis} from '../scenario/diagnosis';
import {tokenIn} from '../runner/token-file';
import {scenarioNamed, sparedBy} from '../runner/token-run';
import {WrongUse} from '../system/wrong-use';

interface ReplayOptions {
  readonly subject?: string;
  readonly program?: string;
  readonly values?: string;
  readonly plain?: boolean;
}

export async function replayCommand(text: string, options: ReplayOptions): Promise<void> {
  const story = isStoryFile(text) ? storyIn(text) : undefined;
  const token = story === undefined ? tokenIn(text) : tokenOf(story);
  if (token === undefined) {
    const example = `5-random-five-s7-v${kitVersion()}`;
    throw new WrongUse(`"${text}" is no replay token; one looks like ${example}`);
  }
  refuseAbsentLabs([String(token.lab)]);
  const lab = findLab(String(token.lab));
  const subject = withProgramFor([lab], findSubject(options.subject), options.program);
  const definition = story === undefined ? scenarioNamed(token, subject)
    : storyDefinition(story, token.name);
  const look = chooseLook(
    {plain: options.plain === true, terminal: process.stdout.isTTY}, process.env);
  const listCalls = options.values === undefined ? undefined
    : loadDiagnosis().watchFunction(options.values, definition, subject);
  print(`Subject: ${options.program ?? subject.name}`,
    ...newsAbout(token, text, digestOf(subject, lab.number)));

  const watchdog = Watchdog.start();
  const host = await hostFor(subject, watchdog);
  const {outcome, trace} = await runSeed(definition, {
    subject, host, seed: token.seed, wholeTrace: true, ...sparedBy(token, definition),
  });
  // Tests of the student's own tests happen in no world: there are no steps to show.
  const steps = listCalls === undefined ? trace.steps.length === 0 ? [] : renderTrace(trace, look)
    : await listCalls({subject, seed: token.seed, watchdog, look, ...sparedBy(token, definition)});
  print('', ...steps.length === 0 ? [] : [steps.join('\n'), '']);
  const passedOver = story === undefined ? [] : passedOverLines(story.acts, trace);
  if (passedOver.length > 0) print(...passedOver.map(line => tidy(line, look)), '');
  if (outcome.verdict === 'passed') {
    print(`${definition.title}: passed, t=${outcome.virtualMs}ms, ${outcome.messages} messages`);
  } else if (outcome.notWritten !== undefined) {
    print(`${definition.title}: ${outcome.notWritten.functionName}() is not written yet`);
  } else {
    const {failure} = outcome;
    const shown = failure === undefined || story === undefined && token.spared === undefined
      ? outcome : {...outcome, failure: {...failure, token: text}};
    print(...renderFailure(resultOfRun(definition, shown), look));
    const {seed, off} = token;
    const short = isRandom(definition) && token.spared === undefined
      ? await shrinkFailure(definition, {subject, host, seed, off, look}) : undefined;
    if (short !== undefined) print('', ...short.lines);
  }
  await host.close();
  await leave(outcome.verdict === 'passed' ? 0 : 1);
}

function print(...lines: readonly string[]): void {
  process.stdout.write(lines.map(line => `${line}\n`).join(''));
}

/** @throws WrongUse if it names a scenario that is not there. */
function storyDefinition(story: Story<AnyAct>, name: string): ScenarioDefinition {
  try {
    return scenarioOf(story, name);
  } catch (error) {
    throw new WrongUse((error as Error).message);
  }
}

/** A story has no chance in it, and is the same in every version. */
function tokenOf({lab}: Pick<Story, 'lab'>): Token {
  return {lab, name: 'story', seed: 1, off: [], version: kitVersion()};
}

/** What has changed since the token was printed. */
function newsAbout(token: Token, text: string, digest: string): readonly string[] {
  const news: string[] = [];
  if (!replaysExactly(token)) {
    news.push(`The token is from kit ${token.version}, this is kit ${kitVersion()}: ` +
      'the same seed may mean another run.');
  }
  const written = writtenDigest(text);
  if (written === digest) news.push('Same code: the same run.');
  else if (written !== undefined) news.push('Your code changed since: the same faults, a new run.');
  return news;
}
