/**
 * Replays a direct test case by case, and lists the state and the calls of its cases.
 *
 * A run of the tests repeats a failing case to learn its calls. A replay asks for them at once.
 * Promises: no case runs twice, so a breakpoint stops once for each call.
 * Read next: scenario/direct-tests.ts; replayed-run.ts.
 */
import type {CaseStory} from '../../guests/direct/case-story';
import type {DirectRequest, ListedTest} from '../../guests/direct/direct-types';
import {kitModules, path, root} from '../../host/surroundings';
import {tidy} from '../../feedback/report/look';
import type {Look} from '../../feedback/report/look';
import type {ScenarioDefinition, Scene} from '../../scenario/definition';
import {EARLIER_CALLS_MAX, describeStep} from '../../scenario/errors/direct-failures';
import {runInBox} from '../../scenario/direct-tests';
import type {BoxRun, TestInFile} from '../../scenario/direct-tests';
import type {FailureReport} from '../../scenario/outcome';
import {registry} from '../../scenario/registry';
import {counted, wrap} from '../../world/text-layout';

/** A test may have hundreds of cases. */
const PASSED_CASES_LISTED_MAX = 3;
const LABEL_WIDTH = 9;
const TEXT_WIDTH = 90;

interface PassedCase {
  readonly position: number;
  readonly story: CaseStory | undefined;
}

/** Returns the position of the case in which a direct test has failed, if its trace still tells. */
export function findFailedCase({parts, trace}: FailureReport): number | undefined {
  if (parts.isDirect !== true) return undefined;
  for (const step of trace.steps) {
    if (step.kind !== 'input' || step.input.kind !== 'call') continue;
    if (step.input.method !== 'direct test') continue;
    return (JSON.parse(step.input.arguments) as DirectRequest).firstCase;
  }
  return undefined;
}

export class DirectReplay {
  /** This runs in place of the test's own definition. */
  readonly definition: ScenarioDefinition;
  private readonly passedCases: PassedCase[] = [];
  private openCase: {readonly position: number; readonly news: BoxRun['news']} | undefined;

  private constructor(
    usual: ScenarioDefinition, private readonly found: TestInFile,
    private readonly firstCase: number,
  ) {
    this.definition = {...usual, body: (scene: Scene): Promise<void> => this.runCases(scene)};
  }

  /**
   * Returns undefined for any other kind of test.
   *
   * @param firstCase runs before the others, so that the first stop is in the case that failed.
   */
  static open(usual: ScenarioDefinition, firstCase = 0): DirectReplay | undefined {
    const testFile = registry.directFiles.get(usual.body);
    if (testFile === undefined) return undefined;
    const {tests} = kitModules.load(testFile) as {readonly tests: readonly ListedTest[]};
    const test = tests.find(({name}) => name === usual.name)!;
    const file = path.relative(path.join(root, 'tests'), testFile)
      .replaceAll(path.sep, '/').replace(/\.ts$/, '');
    return new DirectReplay(usual, {test, file, source: usual.section}, firstCase);
  }

  /** Call this after the run. The report of a failure follows these lines. */
  listCases(hasFailed: boolean, look: Look): readonly string[] {
    const lines = this.openCase === undefined ? this.listPassedCases()
      : this.listOpenCase(hasFailed);
    return lines.map(line => tidy(line, look));
  }

  private async runCases(scene: Scene): Promise<void> {
    const positions = [...this.found.test.cases.keys()]
      .sort((a, b) => Number(b === this.firstCase) - Number(a === this.firstCase));
    for (const position of positions) {
      const news: BoxRun['news'] = {passedCase: position - 1};
      this.openCase = {position, news};
      await scene.again(fresh => runInBox(fresh, this.found, {news, tellsStory: true}));
      this.passedCases.push({position, story: news.story});
    }
    this.openCase = undefined;
  }

  /** A failure has the state and the last calls itself, so only a longer case is listed. */
  private listOpenCase(hasFailed: boolean): readonly string[] {
    const {position, news: {story}} = this.openCase!;
    const isToldWhole = hasFailed && (story?.steps.length ?? 0) <= EARLIER_CALLS_MAX + 1;
    const heading = `${this.nameCase(position)} ${hasFailed ? 'fails' : 'cannot finish'}.`;
    return isToldWhole ? [heading] : [heading, ...listStory(story)];
  }

  private listPassedCases(): readonly string[] {
    const listed = this.passedCases.slice(0, PASSED_CASES_LISTED_MAX);
    const lines = listed.flatMap(({position, story}) =>
      [`${this.nameCase(position)} passes.`, ...listStory(story)]);
    const otherCount = this.passedCases.length - listed.length;
    if (otherCount > 0) lines.push(`Not shown: ${counted(otherCount, 'other passing case')}.`);
    return lines;
  }

  private nameCase(position: number): string {
    return `Case ${position + 1} of ${this.found.test.cases.length}`;
  }
}

function listStory(story: CaseStory | undefined): readonly string[] {
  if (story === undefined) return [];
  return [
    ...story.state.flatMap((text, position) => withLabel(position === 0 ? 'State' : '', text)),
    ...story.steps.flatMap(step => withLabel('Call', describeStep(step))),
  ];
}

function withLabel(label: string, text: string): readonly string[] {
  return wrap(text, TEXT_WIDTH)
    .map((line, position) => `  ${position === 0 ? label : ''}`.padEnd(LABEL_WIDTH) + line);
}
