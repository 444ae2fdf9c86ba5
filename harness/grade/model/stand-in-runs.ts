/**
 * Explains a lab's runs on stand-ins, of whose failures the grader keeps only a rule's id.
 *
 * The student's own run of a test supplies the details, but only if it failed in the same way.
 * Promises: the verdict, the rule and the broken safety rules are those of the run on stand-ins.
 * No long text is read, so a grade names the same mistakes with and without its texts.
 * Read next: gradebook/points/settle-lab.ts; engine/finding.ts, which decides what is kept.
 */
import {definedFields} from '../../host/json';
import {RULE_TABLE} from '../../scenario/rules/table';
import type {BrokenLabFound, LabFound, RunFound, ScenarioFound} from '../model/found';
import type {ScenarioGrade} from '../model/grade';
import {gradedForm} from './safety';

type BothRuns = Pick<LabFound, 'lab' | 'scenarios' | 'brokenEarlier'>;

export type ExplainedRun = RunFound & Pick<ScenarioGrade, 'isRuleOnly'>;

/** Returns a run for each scenario, in their order. */
export function explainStandInRuns(lab: BothRuns): readonly ExplainedRun[] {
  const repeated = findRepeatedFailures(lab);
  return lab.scenarios.map(own => {
    const {stoodIn, card} = own;
    if (stoodIn === undefined) return own;
    if (waitsForOwnFunction(own, lab)) return {...stoodIn, ...definedFields({reason: own.reason})};
    if (!repeated.has(own)) return withRuleInWords(stoodIn, own);
    const {broke: _onOwn, ...told} = own;
    const {seedsRun, seedsPassed, broke} = stoodIn;
    const places = card?.places.filter(({file}) => !namesReplacedFile(file, own, lab)) ?? [];
    return {
      ...told, seedsRun, seedsPassed, ...definedFields({broke, card: card && {...card, places}}),
    };
  });
}

/** A run on stand-ins names no function, but the student's own run may have met one of this lab. */
function waitsForOwnFunction(own: ScenarioFound, lab: BothRuns): boolean {
  if (lab.brokenEarlier === undefined) return false;
  return own.verdict === 'not written' && own.stoodIn?.verdict === 'not written' &&
    !namesReplacedFile(own.reason ?? '', own, lab);
}

/** Returns the tests that fail in the same way on the student's own labs and on stand-ins. */
export function findRepeatedFailures(lab: BothRuns): ReadonlySet<ScenarioFound> {
  const failures =
    lab.scenarios.filter(({verdict, stoodIn}) => verdict === 'failed' && stoodIn !== undefined);
  const twice = failures.filter(({stoodIn}) => stoodIn!.verdict === 'failed');
  // Older gradings kept no rule, and their mistakes keep the names from the student's own run.
  if (lab.brokenEarlier === undefined) return new Set(twice);

  const alike = twice.filter(own =>
    breaksSameRule(own, own.stoodIn!) && !namesReplacedFile(own.reason ?? '', own, lab));
  // Two bugs can break one broad rule. A form that stand-ins cure elsewhere may be the earlier one.
  const cured = failures.filter(({rule, stoodIn}) => rule !== stoodIn!.rule);
  const broad = cured.filter(({rule = ''}) => RULE_TABLE.get(rule)?.isBroad === true);
  const doubtful = new Set(broad.map(ruleAndForm));
  return new Set(alike.filter(own => !doubtful.has(ruleAndForm(own))));
}

/** True if the stand-ins have cured, changed or revealed a failure. Older gradings cannot tell. */
export function standInsMatter(lab: BothRuns): boolean {
  if (lab.brokenEarlier === undefined) return false;
  const repeated = findRepeatedFailures(lab);
  return lab.scenarios.some(own => {
    if (own.stoodIn === undefined || repeated.has(own)) return false;
    return own.verdict === 'failed' || own.verdict !== own.stoodIn.verdict;
  });
}

/**
 * Says whether correct code in place of an earlier lab changes a test's verdict.
 *
 * All stand-ins run together. A test that has met absent code says whose it is, and any other
 * change belongs to the labs that have mistakes.
 */
export function changesVerdict(broken: BrokenLabFound, own: ScenarioFound, lab: BothRuns): boolean {
  if (own.stoodIn === undefined || own.stoodIn.verdict === own.verdict) return false;
  const {reason = ''} = own;
  const needed = (lab.brokenEarlier ?? []).filter(isAbsent)
    .filter(({isUnwritten}) => isUnwritten !== true || own.verdict === 'not written')
    .filter(({files}) => files.some(file => reason.includes(`skeleton/${file}`)));
  return isAbsent(broken) ? needed.includes(broken) : needed.length === 0;
}

function isAbsent({isUnwritten, missingFiles}: BrokenLabFound): boolean {
  return isUnwritten === true || missingFiles !== undefined;
}

/** True if the text has a place in a file that a stand-in replaced for this test. */
export function namesReplacedFile(
  text: string, test: Pick<ScenarioFound, 'part'>, {lab, brokenEarlier = []}: BothRuns,
): boolean {
  return brokenEarlier.filter(broken => comesBefore(broken, lab, test))
    .flatMap(({files}) => files)
    .some(file => text.includes(`skeleton/${file}`));
}

/** Tests that belong to no part come after all parts of their lab. */
export function comesBefore(
  broken: BrokenLabFound, lab: number, {part}: Pick<ScenarioFound, 'part'>,
): boolean {
  return broken.lab !== lab || part === undefined || (broken.part ?? '') < part;
}

function breaksSameRule(own: RunFound, stoodIn: RunFound): boolean {
  if (stoodIn.lacksMember === true) return false;
  // A run on stand-ins does not name a course's own rule.
  const rule = RULE_TABLE.has(own.rule ?? '') ? own.rule : undefined;
  return rule === stoodIn.rule && own.cause === stoodIn.cause &&
    own.seedFailed === stoodIn.seedFailed;
}

function ruleAndForm(test: ScenarioFound): string {
  return `${test.rule} ${gradedForm(test)}`;
}

export function failsOnlyOnStandIns({verdict, stoodIn}: ScenarioFound): boolean {
  if (stoodIn === undefined || stoodIn.lacksMember === true) return false;
  return verdict === 'passed' && stoodIn.verdict !== 'passed';
}

function withRuleInWords(run: RunFound, own: ScenarioFound): ExplainedRun {
  if (run.token !== undefined) return run;
  const title = RULE_TABLE.get(run.rule ?? '')?.title;
  const isRevealed = run.verdict === 'failed' && failsOnlyOnStandIns(own);
  const when = `${isRevealed ? 'only' : 'even'} with correct versions of the earlier labs.`;
  if (title === undefined) return isRevealed ? {...run, reason: `This test fails ${when}`} : run;
  const reason = `${title}. This happens ${when}`;
  return {...run, reason, isRuleOnly: true};
}
