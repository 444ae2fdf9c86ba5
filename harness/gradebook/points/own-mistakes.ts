/**
 * Names the mistakes in one student's lab, from the run that counts.
 *
 * Read next: scenario/rules/row.ts, which says how a title is worded; reports/mistakes.ts.
 */
import {groupIntoProblems} from '../../feedback/report/problems';
import type {Problem} from '../../feedback/report/problems';
import {RULE_TABLE} from '../../scenario/rules/table';
import {UNREADABLE} from '../../scenario/errors/fault-watch';
import type {Cause, LabGrade, ScenarioGrade, StaffComment} from '../../grade/model/grade';
import {gradedSymptom} from '../../grade/model/graded-problems';
import {readSyntaxError} from './not-loaded';
import {gradedForm} from '../../grade/model/safety';

/** The failures of one student's lab that have the same name. */
export interface OwnMistake {
  /** The lab and the rule, such as '4/counts-its-own-term'. A regrade keeps it. */
  readonly id: string;
  /** One sentence. It quotes the test if the rule has no title. */
  readonly title: string;
  readonly harm: Problem['harm'];
  /** The first of them is the one to tell. */
  readonly failures: readonly ScenarioGrade[];
}

interface MistakeName {
  readonly name: string;
  readonly title: string;
}

/** A failure that one of these causes has ended may name no rule. */
const TITLES_BY_CAUSE: Partial<Record<Cause, string>> = {
  time: 'The code takes too long',
  memory: 'The code takes too much memory',
  output: 'The code prints or sends too much',
  process: 'The code ends its process',
  unconfirmed: 'A server behaves differently in a process of its own',
};
const FIRST_WORD = /^[A-Za-z]\w{0,40}/;

/** The result depends on this lab's failures alone. The worst mistake comes first. */
export function findMistakes(lab: LabGrade): readonly OwnMistake[] {
  // An error of the grader is nobody's failure.
  const failures =
    lab.scenarios.filter(({verdict, cause}) => verdict === 'failed' && cause !== 'grader');
  if (failures.length === 0) return [];
  const firstWithoutRule = failures.find(test => nameByRule(test) === undefined);
  const named = worstFirst(lab, failures).map(({test, harm}) =>
    ({test, harm, ...nameAmong(test, failures) ?? nameByTest(firstWithoutRule!)}));
  return [...Map.groupBy(named, ({name}) => name)].map(([name, own]) => ({
    id: `${lab.lab}/${name}`,
    title: own[0]!.title,
    harm: (own.find(({harm}) => harm === 'data') ?? own[0]!).harm,
    failures: own.map(({test}) => test),
  }));
}

/**
 * Returns the student's mistake that a comment answers. A run on stand-ins does not tell a broad
 * rule's field, so a comment on any field may answer it.
 */
export function findAnswered(
  {mistake = ''}: StaffComment, mistakes: readonly OwnMistake[],
): OwnMistake | undefined {
  const lacksField = ({id, failures}: OwnMistake): boolean =>
    mistake.startsWith(`${id}/`) && failures.some(({isRuleOnly}) => isRuleOnly === true);
  return mistakes.find(({id}) => id === mistake) ?? mistakes.find(lacksField);
}

/** Public tests come first, because students can run them. Then the order is that of a test run. */
function worstFirst(
  {lab, fixFirst}: LabGrade, failures: readonly ScenarioGrade[],
): readonly {readonly test: ScenarioGrade; readonly harm: Problem['harm']}[] {
  const explained = new Set(fixFirst?.scenarios);
  const explainedFirst =
    failures.toSorted((a, b) => Number(explained.has(b.name)) - Number(explained.has(a.name)));
  return groupIntoProblems(explainedFirst, test => gradedSymptom(lab, test))
    .flatMap(problem => problem.failures.map(test => ({test, harm: problem.harm})))
    .sort((a, b) => Number(a.test.isHidden) - Number(b.test.isHidden));
}

/** A failure on stand-ins has no form. It joins the student's only other mistake of its rule. */
function nameAmong(
  test: ScenarioGrade, failures: readonly ScenarioGrade[],
): MistakeName | undefined {
  if (test.isRuleOnly !== true) return nameByRule(test);
  const others = failures.filter(({rule, isRuleOnly}) => rule === test.rule && isRuleOnly !== true)
    .map(nameByRule);
  const isClear = new Set(others.map(other => other?.name)).size === 1;
  return isClear ? others[0] : nameByRule(test);
}

function nameByRule(test: ScenarioGrade): MistakeName | undefined {
  const {cause = 'rule'} = test;
  const rule = readSyntaxError(test) === undefined ? test.rule : UNREADABLE;
  if (rule === undefined) {
    const title = TITLES_BY_CAUSE[cause];
    return title === undefined ? undefined : {name: cause, title};
  }
  const row = RULE_TABLE.get(rule);
  const title = row?.title ?? nameByTest(test).title;
  const [word] = row?.isBroad === true ? FIRST_WORD.exec(gradedForm(test)) ?? [] : [];
  if (word === undefined) return {name: rule, title};
  return {name: `${rule}/${word}`, title: `${title} (${word})`};
}

/**
 * Some failures name no rule: those of older kits, and a course's own rules on stand-ins. All such
 * failures of a lab are one mistake, which is named after the first test's table.
 */
function nameByTest({name, title}: ScenarioGrade): MistakeName {
  // 'a server votes once in a term: it voted for nobody' is one row of a table.
  const [claim] = title.split(': ', 1);
  return {name: `test/${name.replace(/-\d+$/, '')}`, title: `The code fails the test “${claim}”`};
}
