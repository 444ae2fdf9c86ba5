/**
 * The worker's tasks. Each calls the code of the terminal's command, and adds a picture.
 *
 * Read next: runner/run-setup.ts; runner/replay/replayed-run.ts; tutor/play/lecture-game.ts.
 */
import {refuseAbsentLabs} from '../../../cli/absent-labs';
import {kitModules} from '../../../host/surroundings';
import {timelineOfResult} from '../../../feedback/picture/failed-timeline';
import {timelineEnd} from '../../../feedback/picture/timeline-end';
import {runsOfGame} from '../../../tutor/play/game-runs';
import {lectureFor, openGame} from '../../../tutor/play/lecture-game';
import {LECTURES, lectureTitle} from '../../../tutor/play/lectures';
import type {LiveOptions} from '../../../tutor/play/live-run';
import {endReport, openReport} from '../../../feedback/report/console-report';
import {findLoadErrors} from '../../../feedback/report/load-report';
import type {DrawnRun} from '../../../feedback/report/output';
import type {PostponedTest} from '../../../feedback/report/postponed-lines';
import type {ExplainedProblems} from '../../../feedback/report/problem-lines';
import {verdictKey} from '../../../feedback/report/since-last-run';
import {MINE, labsOfOwn, scenariosOf} from '../../../runner/own-scenarios';
import {ProgressStore} from '../../../runner/progress-store';
import {printReplay, readReplay, replayedScenario} from '../../../runner/replay/replayed-run';
import {RunProgress} from '../../../runner/run-progress';
import {keepVerdicts, setUpRun} from '../../../runner/run-setup';
import type {RunSetup} from '../../../runner/run-setup';
import {selectScenarios} from '../../../runner/test-list';
import type {LastRun, TestRun} from '../../../runner/test-run';
import {sparedBy} from '../../../runner/replay/token-run';
import {Turns} from '../../../runner/turns';
import {canRunHere, hasServers} from '../../../scenario/definition';
import type {ScenarioDefinition} from '../../../scenario/definition';
import {DIRECT_BOX} from '../../../scenario/errors/fault-watch';
import {findAllNamed} from '../../../scenario/labs';
import {failedToLoad} from '../../../scenario/outcome';
import type {ScenarioResult} from '../../../scenario/outcome';
import {registry} from '../../../scenario/registry';
import {describeScenario, resultOf, resultOfRun} from '../../../scenario/results';
import {runSeed} from '../../../scenario/run';
import {findSubject} from '../../../scenario/subject';
import {kitVersion, writeToken} from '../../../scenario/token';
import {WrongUse} from '../../../system/wrong-use';
import {traceCutAtMs} from '../../../world/trace';
import {PrintingHost} from './console/printing-host';
import {runFile} from './console/run-file';
import {runToShow, timelineOfCalls} from './direct-calls';
import {ROOT, image} from './kit-image';
import type {Done, Picture, TestTask, TestVerdict, WorkerRequest} from './messages';
import {describeFailure, describeLoadError, describeProblems, toldResult} from './problem-cards';
import {sampleSlowTests} from './slow-tests';
import {findStepLines} from './step-lines';
import {output} from './worker-output';

type TestedCode = LiveOptions & {readonly host: PrintingHost};

interface WatchedLab extends LastRun {
  /** The picture stays with a test that has failed, so that it shows the effect of the fix. */
  failedKey?: string;
}

/** A longer run that has passed is too long to watch. */
const WATCHED_EVENTS_MAX = 2_000;
const DRAWN_EVENTS_MAX = 40_000;

const watchdog = sampleSlowTests(output.watchdog);
/** The worker remembers verdicts as `--watch` does, so the last failures run first. */
const lastRunsByLab = new Map<string, WatchedLab>();

for (const test of image.unbundledTests) {
  registry.add({...test, body: () => Promise.reject(new Error('this test needs Node.js'))});
}

export async function runTask(request: WorkerRequest, signal: AbortSignal): Promise<Done> {
  if (request.kind === 'run') return runFile(request.name);
  const code = {subject: findSubject(), host: new PrintingHost({watchdog})};
  const store = new ProgressStore(code.subject);
  store.saveWay(request.way ?? 'full');
  for (const unit of store.units) {
    const record = request.records?.[unit.id];
    if (record !== undefined) store.save(unit, record);
  }
  try {
    switch (request.kind) {
      case 'test': return await test(request, code, signal);
      case 'replay': return await replay(request.token, code);
      case 'draw': return await draw(request.token, code);
      case 'lines': return await sendLines(request, code);
      case 'lecture': return await playLecture(request.name, code);
      case 'unpack': return await unpack(request.zip);
    }
  } finally {
    await code.host.close();
  }
}

async function test(task: TestTask, code: TestedCode, signal: AbortSignal): Promise<Done> {
  output.runsByPath.clear();
  const lastRun = {...lastRunsByLab.get(task.lab), signal};
  lastRunsByLab.set(task.lab, lastRun);
  const run = testRunOf(task, code);
  const progress = new RunProgress(run);
  const {tests, postponed} = await planTests(run, progress, {host: code.host, signal});
  const setup = setUpRun({...run, progress, lastRun}, code.host, watchdog);
  const waiting = new Set(tests);
  const runTest: typeof resultOf = (definition, running) =>
    code.host.sendPrints(() => resultOf(definition, running), tests.length);
  const onVerdict = (definition: ScenarioDefinition, result: ScenarioResult): void => {
    signal.throwIfAborted();
    waiting.delete(definition);
    sendVerdict(verdictOf(definition, result), task.isUnreported ? undefined : result, setup);
  };
  let explained: ExplainedProblems | undefined;
  const explain: RunSetup['shown']['explain'] = async (look, tellFirst) => {
    if (task.isUnreported) return undefined;
    explained = await setup.shown.explain?.(look, known => {
      sendExplanation(known, setup);
      return tellFirst?.(known);
    });
    return explained;
  };
  const otherPrintsHint = 'The Console tab has more of them.';
  const explainEarly = task.isUnreported ? undefined : sendEarlyExplanation(setup);
  const shown = {...setup.shown, explain, explainEarly, postponed, otherPrintsHint};
  // The page tests each outdated lab in the background, so such a run has no others to repeat.
  if (task.isUnreported) delete shown.openingLines;
  const onLoopSkip = progress.noteLoopSkip.bind(progress);
  const turns = new Turns(setup.running, {run: runTest, onVerdict, onLoopSkip, signal});
  const hasFailed = await reportTests(tests, turns, shown);
  keepVerdicts(lastRun, [...setup.definitionsByResult.keys()]);
  for (const definition of waiting) output.send({kind: 'verdict', test: verdictOf(definition)});

  if (!task.isUnreported) sendProblems(explained, task, setup);
  const failure = explained && toldRun(explained);
  if (failure !== undefined) lastRun.failedKey = verdictKey(failure.result);
  const drawn = failure ?? await runToWatch(setup, lastRun.failedKey);
  if (drawn !== undefined) sendPicture(drawn);

  const {store} = progress;
  const records = [...store.records].filter(([unit]) => store.savedUnits.has(unit));
  return {
    kind: 'done',
    hasPassed: !hasFailed && waiting.size < tests.length && !task.typeErrors?.length,
    records: Object.fromEntries(records.map(([unit, record]) => [unit.id, record])),
  };
}

/** Returns whether any of them failed. */
async function reportTests(
  tests: readonly ScenarioDefinition[], turns: Turns, shown: RunSetup['shown'],
): Promise<boolean> {
  const report = openReport(shown);
  await turns.open(tests, report, shown);
  let hasFailed = false;
  for (const definition of tests) {
    const turn = await turns.take(definition);
    if ('verdict' in turn) {
      report.result(turn);
      hasFailed ||= turn.verdict !== 'passed';
    } else {
      report.notRun(turn);
    }
  }
  await endReport(report, shown);
  return hasFailed;
}

/** Sends the list of tests, and the verdicts of those that the short way postpones. */
async function planTests(
  run: TestRun, progress: RunProgress, running: Parameters<RunProgress['postpone']>[1],
): Promise<{tests: readonly ScenarioDefinition[]; postponed: readonly PostponedTest[]}> {
  const asked = selectScenarios(progress.select(scenariosOf(run.words, run)), run.options);
  output.send({kind: 'plan', tests: asked.map(describeScenario)});
  const postponed = await progress.postpone(asked, running);
  for (const [definition, {neededLab}] of postponed) {
    output.send({kind: 'verdict', test: {...verdictOf(definition), isPostponed: true, neededLab}});
  }
  return {tests: asked.filter(test => !postponed.has(test)), postponed: [...postponed.values()]};
}

/** A failure comes with a plain card, because the run may be stopped before it is explained. */
function sendVerdict(
  verdict: TestVerdict, result: ScenarioResult | undefined, {shown: {readCode}}: RunSetup,
): void {
  const hasCard = result?.verdict === 'failed' && !failedToLoad(result.shown);
  const problem = hasCard ? describeFailure(result, 1, readCode!) : undefined;
  output.send({kind: 'verdict', test: verdict, ...problem && {problem}});
}

function sendEarlyExplanation(setup: RunSetup): RunSetup['shown']['explainEarly'] {
  return async (look, ahead) => {
    const known = await setup.shown.explainEarly?.(look, ahead);
    if (known !== undefined) sendExplanation(known, setup);
    return known;
  };
}

/** Beside code that does not load, the first card is about that code, so this one waits. */
function sendExplanation(known: ExplainedProblems, {definitionsByResult, shown}: RunSetup): void {
  if ([...definitionsByResult.keys()].some(result => failedToLoad(result.shown))) return;
  const [problem] = describeProblems(known, {}, shown.readCode);
  output.send({kind: 'explanation', problem: problem!, picture: drawPicture(toldRun(known))});
}

/** Code that does not load comes first, as in the terminal. */
function sendProblems(
  explained: ExplainedProblems | undefined, task: TestTask, setup: RunSetup,
): void {
  const {definitionsByResult, running: {subject}, shown: {readCode}} = setup;
  const loadErrors = findLoadErrors([...definitionsByResult.keys()], task.typeErrors, subject);
  const problems = [
    ...loadErrors.map(error => describeLoadError(error, readCode)),
    ...explained === undefined ? [] : describeProblems(explained, task, readCode),
  ];
  if (problems.length > 0) output.send({kind: 'problems', problems});
}

/** Returns the run of the first problem that has one. */
function toldRun(explained: ExplainedProblems): DrawnRun {
  const result = toldResult(explained);
  const kept = [...output.runsByPath.values()].find(run => run.result === result);
  return kept ?? {result, trace: result.shown.failure!.trace};
}

function testRunOf(task: TestTask, {subject}: LiveOptions): TestRun {
  const {lab, testId, grep, step, seeds, isVerbose = false, typeErrors = []} = task;
  const beganAtMs = performance.now();
  refuseAbsentLabs([lab]);
  const asked = {id: testId, grep, step: step?.toString(), seeds: seeds?.length.toString()};
  const given = Object.entries(asked).filter(([, value]) => value !== undefined);
  return {
    subject, seeds,
    words: [lab],
    named: lab === MINE ? labsOfOwn([lab], subject) : findAllNamed([lab]),
    options: {...Object.fromEntries(given), verbose: isVerbose},
    typesChecked: Promise.resolve(typeErrors.map(error => ({more: [], ...error}))),
    clockMs: () => performance.now() - beganAtMs,
  };
}

function verdictOf(definition: ScenarioDefinition, result?: ScenarioResult): TestVerdict {
  const described = describeScenario(definition);
  if (!canRunHere(definition)) return {...described, verdict: 'not run', needsNode: true};
  if (result === undefined) return {...described, verdict: 'not run'};
  const {verdict, shown: {failure, notWritten}} = result;
  return {...described, verdict, token: seedToken(result), claim: failure?.parts.claim, notWritten};
}

function seedToken({lab, name, shown: {seed}}: ScenarioResult): string {
  return writeToken({lab, name, seed, off: [], version: kitVersion()});
}

/** Repeats the preferred test, or else the short one with the most messages. */
async function runToWatch(
  {definitionsByResult, running: {subject, host}}: RunSetup, preferredKey: string | undefined,
): Promise<DrawnRun | undefined> {
  const passed = [...definitionsByResult].filter(([{verdict, shown}, definition]) =>
    verdict === 'passed' && shown.searches === undefined && hasServers(definition));
  const short = passed.filter(([{shown}]) => shown.events <= WATCHED_EVENTS_MAX)
    .sort(([first], [second]) => second.shown.messages - first.shown.messages);
  const preferred = passed.find(([result]) => verdictKey(result) === preferredKey);
  const chosen = preferred ?? short[0] ?? passed[0];
  if (chosen === undefined) return undefined;
  const [result, definition] = chosen;
  const {seed} = result.shown;
  const {trace} = await runSeed(definition, {subject, host, seed, wholeTrace: true});
  return {result, trace};
}

function sendPicture(run: DrawnRun): void {
  output.send({kind: 'picture', picture: drawPicture(run)});
}

function drawPicture({result, trace, token = seedToken(result)}: DrawnRun): Picture {
  const {title, shown: {failure}} = result;
  const claim = failure?.parts.claim;
  const whole = timelineOfResult(result, trace);
  if (whole.boxes.some(({name}) => name === DIRECT_BOX)) {
    return {title, claim, token, runs: [{timeline: timelineOfCalls(whole, trace)}]};
  }
  const timeline = timelineEnd(whole, DRAWN_EVENTS_MAX, whole.failedEvent ?? Infinity);
  const cutAtMs = timeline.firstEvent > 0 ? timeline.events[0]!.atMs : traceCutAtMs(trace.steps);
  return {title, claim, token, cutAtMs, runs: [{timeline}]};
}

function readReleasedReplay(text: string): ReturnType<typeof readReplay> {
  if (text.endsWith('.html')) throw new WrongUse('That picture belongs to an earlier run.');
  const asked = readReplay(text);
  refuseAbsentLabs([String(asked.token.lab)]);
  return asked;
}

async function replay(text: string, code: LiveOptions): Promise<Done> {
  const drawn = await printReplay(readReleasedReplay(text), code, {});
  sendPicture(drawn);
  return {kind: 'done', hasPassed: drawn.result.verdict === 'passed'};
}

async function draw(text: string, code: LiveOptions): Promise<Done> {
  const drawn = output.runsByPath.get(text) ?? await repeatRun(text, code);
  refuseUnwritten(drawn.result);
  sendPicture(drawn);
  return {kind: 'done', hasPassed: drawn.result.verdict === 'passed'};
}

function refuseUnwritten(result: ScenarioResult | undefined): void {
  const missing = result?.shown.notWritten?.functionName;
  if (missing !== undefined) throw new WrongUse(`${missing}() is not written yet`);
}

async function repeatRun(text: string, {subject, host}: LiveOptions): Promise<DrawnRun> {
  const asked = readReleasedReplay(text);
  const definition = replayedScenario(asked, subject);
  const {outcome, trace} = await runToShow(definition, {
    ...sparedBy(asked.token, definition), subject, host, seed: asked.token.seed, wholeTrace: true,
  });
  return {result: resultOfRun(definition, outcome), trace, token: text};
}

async function sendLines(
  {token, steps}: WorkerRequest & {readonly kind: 'lines'}, {subject}: LiveOptions,
): Promise<Done> {
  output.send({kind: 'lines', linesByStep: await findStepLines(token, steps, {subject, watchdog})});
  return {kind: 'done', hasPassed: true};
}

async function playLecture(name: string, code: LiveOptions): Promise<Done> {
  if (!LECTURES.has(name)) throw new WrongUse(`there is no lecture "${name}"`);
  const game = await openGame(await lectureFor(name, code), code);
  let claim: string | undefined;
  for (const end of new Set([game.ahead.at(-1) ?? game.here, ...game.endings])) {
    const {ended, broken} = await game.preview(end);
    refuseUnwritten(ended);
    claim ??= (ended ?? broken?.result)?.shown.failure?.parts.claim;
  }
  const runs = await runsOfGame(game);
  output.send({kind: 'picture', picture: {title: lectureTitle(name), claim, runs}});
  return {kind: 'done', hasPassed: claim === undefined};
}

async function unpack(zip: Uint8Array): Promise<Done> {
  const search = kitModules.load('backup-search') as typeof import('./backup-search');
  const backup = await search.findBackup(zip);
  const date = await search.findZipDate(zip, backup);
  if (backup !== undefined) {
    output.send({kind: 'backup', texts: backup, date});
    return {kind: 'done', hasPassed: true};
  }
  const {takeZip} = kitModules.load(`${ROOT}/harness/runner/submission/take-zip.ts`) as
    typeof import('../../../runner/submission/take-zip');
  const {texts, remarks} = await takeZip(zip);
  const files = Object.fromEntries([...texts].map(([name, text]) => [name, text.toString()]));
  output.send({kind: 'unpacked', files, remarks, date});
  return {kind: 'done', hasPassed: true};
}
