/**
 * From an instructor's policy to what a student's copy says of it: points, due dates, its rules.
 *
 * Promises: pure. The secret, the students and everything about hidden tests stay behind: no value
 * of them changes what comes out.
 * Read next: ../../scenario/course/course.ts, which reads it in the copy;
 * ../../handout/pages/course-pages.ts.
 */
import {listLanguages} from '../../scenario/programs/languages';
import type {Language} from '../../scenario/programs/languages';
import type {Versions} from '../../scenario/programs/versions';
import type {Course, CourseLab} from '../../scenario/course/course';
import type {Lab} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {lacksSnapshots, weighTests} from '../../handout/snapshot-tests';
import {lateRuleInWords} from '../../grade/model/late-rule';
import {momentInWords} from '../model/lateness';
import {worthOf} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import {sharesOf} from './shares';

/** @param measured the versions of this machine. Those of the policy override them. */
export function courseFrom(policy: Policy, labs: readonly Lab[], measured: Versions = {}): Course {
  const hasSnapshots = !lacksSnapshots(labs.map(({number}) => number));
  return Object.fromEntries(labs.map(lab => [
    lab.number, {...courseLab(policy, lab, {hasSnapshots}), ...languagesFor(policy, lab, measured)},
  ]));
}

/** Students learn the commands and versions, and nothing else about the grader's machine. */
function languagesFor(policy: Policy, lab: Lab, measured: Versions): Partial<CourseLab> {
  if (lab.isFromScratch !== true) return {};
  const languages: Record<string, Language> = {};
  const versions: Record<string, string> = {};
  for (const language of listLanguages(policy.languages)) {
    const {name, file, build, run, kitFolder, version = measured[name]} = language;
    languages[name] = {file, ...build && {build}, run, ...kitFolder && {kitFolder}};
    if (version !== undefined) versions[name] = version;
  }
  return {languages, versions};
}

function courseLab(policy: Policy, lab: Lab, copy: {readonly hasSnapshots: boolean}): CourseLab {
  const points = worthOf(policy, lab);
  const due = dueInWords(policy, lab.number);
  const late = lateRuleInWords(policy.late);
  const rest = due === undefined ? {} : {due, ...late.length === 0 ? {} : {late}};
  // A student who tries an ungraded lab still sees how far they are.
  if (points === 0) return {points, share: 1, ...rest};
  const scenarios = [...weighTests(registry.scenariosOf(lab), copy)]
    .map(([{name}, weight]) => ({name, weight, isHidden: false}));
  const whole = scenarios.reduce((sum, {weight}) => sum + weight, 0);
  const shareOf = sharesOf(
    {lab: lab.number, weights: {public: whole, hidden: 0}, scenarios}, points,
    {hiddenShare: 0, ...policy.scenarioPoints === undefined
      ? {} : {scenarioPoints: policy.scenarioPoints}});
  const isNamed = ({name}: {readonly name: string}): boolean =>
    policy.scenarioPoints?.[`${lab.number}-${name}`] !== undefined;
  const named = scenarios.filter(isNamed);
  const {labAtMost: cap = 1} = policy.safety ?? {};
  const other = scenarios.find(one => !isNamed(one) && one.weight > 0);
  return {
    points, share: other === undefined ? 0 : shareOf(other) / other.weight,
    ...named.length === 0 ? {}
      : {scenarios: Object.fromEntries(named.map(one => [one.name, shareOf(one)]))},
    ...rest, ...cap < 1 ? {cap} : {},
    ...policy.stepPoints?.includes(lab.number) === true && {hasStepPoints: true},
  };
}

/** The date of the class, and those of tutor groups that have another. */
function dueInWords({labs, sections = {}}: Policy, lab: number): string | undefined {
  const due = labs[lab]?.due;
  const groups = Object.entries(sections).flatMap(([section, rules]) => {
    const own = rules.labs[lab]?.due;
    return own === undefined || own === due
      ? [] : [`tutor group ${section}: ${momentInWords(own)}`];
  });
  const all = [...due === undefined ? [] : [momentInWords(due)], ...groups];
  return all.length === 0 ? undefined : all.join('; ');
}
