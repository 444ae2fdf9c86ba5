/**
 * Reads an instructor's policy file and checks all of it before anything is graded.
 *
 * Promises: all mistakes are told at once, each in one line that names its place and what would be
 * right there; what the file leaves out has its default, field by field.
 * Read next: docs/policy.md; grade/policy.schema.json, which editors read too.
 */
import type {ErrorObject, ValidateFunction} from 'ajv';
import fs from 'node:fs';
import path from 'node:path';
import {isRecord} from '../../host/json';
import {COURSE_PREFIX, useCourseTests} from '../../scenario/course/course-tests';
import {folderOf, needsOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {registry} from '../../scenario/registry';
import {findStepOfTest, hasStepForEveryTest} from '../../scenario/course/test-step';
import {listLanguages} from '../../scenario/programs/languages';
import {computedOnce} from '../../system/computed-once';
import {JsonMistake, readJson, TooDeep} from './json-text';
import {listCompiledLabs, listReleases} from '../../handout/releases';
import {lacksSnapshots} from '../../handout/snapshot-tests';
import {isMoment, isTimeZone} from '../model/calendar';
import {CourseClock} from '../model/course-clock';
import {EXTRAS} from '../../grade/model/extras';
import {roundPoints} from '../../grade/model/grade';
import {lateRuleMistakes} from '../../grade/model/late-rule';
import {gradesSnapshots} from '../../grade/model/left-out-labs';
import {DEFAULT_POLICY} from '../../grade/model/policy';
import type {Policy, ExtraPolicy} from '../../grade/model/policy';
import {readExtraPoints} from './extra-points';
import {readGivenFile, UnreadableFile} from './lists/given-file';
import {compileValidator} from './schema-validator';

/** The file is not what it should be: a line each. */
export class PolicyMistakes extends Error {
  override readonly name = 'WrongUse';

  constructor(file: string, readonly lines: readonly string[]) {
    const more = lines.length - MISTAKES_SHOWN;
    super([...lines.slice(0, MISTAKES_SHOWN), ...more > 0 ? [`and ${more} more mistakes`] : []]
      .map(line => `${file}: ${line}`).join('\n'));
  }
}

type Loose = {readonly [field: string]: unknown};

/** A policy file with this name may also hold the settings of course-settings.schema.json. */
export const COURSE_FILE = 'course.json';

/** A due date by the course's clock. A day without a time means 23:59: see model/due-day.ts. */
export const WALL_TIME = /^(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d)(:\d\d)?)?$/;
/** What the schema takes for one. */
const LAB_NUMBER = /^(?:0|[1-9][0-9]*)$/;
const VALUE_SHOWN = 60;
const MISTAKES_SHOWN = 50;

const policySchema = computedOnce(() => readSchema('../../grade/policy.schema.json'));
const settingsSchema = computedOnce(() => readSchema('course-settings.schema.json'));
const policyValidator = computedOnce(() => compileSchema(policySchema()));
const courseValidator = computedOnce(() => compileSchema(courseSchema()));

/**
 * Reads a policy, with the lists of points that it names and that are there.
 *
 * @param labs all there are. @throws PolicyMistakes, ListMistake
 */
export function readPolicy(file: string, labs: readonly Lab[]): Policy {
  return EXTRAS.reduce((policy, {kind, file: usualList}) => {
    const extra = policy[kind];
    if (extra === undefined) return policy;
    const {points, file: list = usualList} = extra;
    return {...policy, [kind]: withLines({points, file: list}, file)};
  }, withReleases(readRules(file, labs), file));
}

function withReleases(policy: Policy, file: string): Policy {
  if (path.basename(file) !== COURSE_FILE) return policy;
  const folder = path.join(path.dirname(file), 'student-kit');
  return withReleasedSnapshots(withCompiledLabs(policy, folder), folder);
}

/** A test that one release left out stays out, because a student may have finished on that one. */
function withReleasedSnapshots(policy: Policy, folder: string): Policy {
  const releases = listReleases(folder)
    .filter(({labs}) => labs.some(number => needsOf(number).isOnRaft === true));
  if (releases.length === 0) return policy;
  const hasSnapshots = !releases.some(({labs}) => lacksSnapshots(labs));
  return hasSnapshots === gradesSnapshots(policy) ? policy : {...policy, hasSnapshots};
}

/** A course may release a lab before one that it needs, although that one is worth points. */
function withCompiledLabs(policy: Policy, folder: string): Policy {
  const compiledLabs = listCompiledLabs(folder)
    .filter(number => policy.labs[number]?.points !== 0);
  return compiledLabs.length === 0 ? policy : {...policy, compiledLabs};
}

/** @param policyFile the points are beside it. @throws ListMistake */
export function withLines({points, file}: ExtraPolicy, policyFile: string): ExtraPolicy {
  const place = path.resolve(path.dirname(policyFile), file);
  if (!fs.existsSync(place)) return {points, file};
  return {points, file, lines: readExtraPoints(place), followsOwners: true};
}

/** The policy file alone. @throws PolicyMistakes */
export function readRules(file: string, labs: readonly Lab[]): Policy {
  const found = parse(file);
  const isCourse = path.basename(file) === COURSE_FILE;
  // A course's settings may name its own scenarios, and its points are those of all its tests.
  if (isCourse) useCourseTests(path.join(path.dirname(file), 'tests'));
  addOffsetsToDueDates(found);
  const misfits = [...mistakesIn(found, isCourse ? courseValidator() : policyValidator())];
  const mistakes = [
    ...misfits, ...strangersIn(found, labs),
    ...misfits.length > 0 ? [] : lateRuleMistakes(recordAt(found, 'late')),
    ...misfits.length > 0 ? [] : listLanguages((found as Policy).languages)
      .filter(language => !language.file || !language.run)
      .map(({name}) => `languages.${name} needs "file" and "run"`),
  ];
  if (mistakes.length > 0) throw new PolicyMistakes(file, mistakes);
  const others = ['$schema', ...Object.keys(settingsSchema())];
  const settings = Object.entries(found as Loose).filter(([name]) => !others.includes(name));
  return merged(DEFAULT_POLICY as Policy & Loose, Object.fromEntries(settings));
}

/** The schema of course.json: all settings of a policy, and those that only a course has. */
export function courseSchema(): Loose {
  const policy = policySchema();
  return {
    ...policy, title: 'A course on Flotilla: see docs/course.md',
    properties: {...settingsSchema(), ...recordAt(policy, 'properties')},
  };
}

function readSchema(file: string): Loose {
  return JSON.parse(fs.readFileSync(path.join(__dirname, file), 'utf8')) as Loose;
}

/** Only a policy with a time zone may leave the offsets out. Wrong dates stay as they are. */
function addOffsetsToDueDates(found: unknown): void {
  const timeZone = isRecord(found) ? found['timeZone'] : undefined;
  if (typeof timeZone !== 'string' || !isTimeZone(timeZone)) return;
  const clock = CourseClock.of({timeZone, labs: {}})!;
  for (const lab of labSettingsIn(found).flatMap(({settings}) => Object.values(settings))) {
    if (!isRecord(lab) || typeof lab['due'] !== 'string') continue;
    const [, day, time = '23:59', seconds = ''] = WALL_TIME.exec(lab['due']) ?? [];
    const wall = new Date(`${day}T${time}${seconds}Z`);
    if (day !== undefined && wall.getUTCDate() === Number(day.slice(-2))) {
      Object.assign(lab, {due: clock.momentAt(wall.getTime())});
    }
  }
}

function parse(file: string): unknown {
  try {
    return readJson(readGivenFile(file, 'json'));
  } catch (error) {
    if (error instanceof UnreadableFile) throw new PolicyMistakes(file, [error.reason]);
    if (error instanceof TooDeep) throw new PolicyMistakes(file, [error.message]);
    if (!(error instanceof JsonMistake)) throw error;
    throw new PolicyMistakes(file, [`is not JSON: ${error.message}`]);
  }
}

function compileSchema(schema: Loose): ValidateFunction {
  return compileValidator(schema, {moment: isMoment, timeZone: isTimeZone});
}

function mistakesIn(found: unknown, validate: ValidateFunction): ReadonlySet<string> {
  return new Set(validate(found) ? [] : (validate.errors ?? []).map(inWords));
}

/** A description's first line says what would be right. Its other lines are for editors. */
function inWords({instancePath, keyword, params, parentSchema, data}: ErrorObject): string {
  const place = instancePath.split('/').slice(1)
    .map(part => part.replaceAll('~1', '/').replaceAll('~0', '~'));
  const {description = '', properties, patternProperties} = parentSchema as {
    description?: string; properties?: object; patternProperties?: object;
  };
  const [expected] = description.split('\n');
  if (keyword === 'additionalProperties') {
    const extra = [...place, String((params as Loose)['additionalProperty'])].join('.');
    return patternProperties === undefined
      ? `${extra}: there is no such setting; there are ${Object.keys(properties ?? {}).join(', ')}`
      : `${extra}: a lab goes by its number, such as "5"`;
  }
  if (keyword === 'required') {
    const missing = String((params as Loose)['missingProperty']);
    return `${[...place, missing].join('.')}: is missing; ${place.join('.')} takes ${expected}`;
  }
  const value = (JSON.stringify(data) ?? '').slice(0, VALUE_SHOWN);
  return `${place.join('.') || 'the whole'}: takes ${expected}, not ${value}`;
}

/** Labs and scenarios that are named but do not exist: without this, nobody would notice. */
function strangersIn(found: unknown, labs: readonly Lab[]): readonly string[] {
  const numbers = labs.map(({number}) => number);
  const noLabs = labSettingsIn(found).flatMap(({place, settings}) => Object.keys(settings)
    .filter(lab => LAB_NUMBER.test(lab) && !numbers.includes(Number(lab)))
    .map(lab => `${place}.${lab}: there is no lab ${lab}; the labs are ${numbers.join(', ')}`));
  const named = [
    ...['reveal', 'visibility'].flatMap(setting =>
      Object.keys(recordAt(recordAt(found, setting), 'scenarios'))
        .map(name => ({name, place: `${setting}.scenarios.${name}`}))),
    ...Object.keys(recordAt(found, 'scenarioPoints'))
      .map(name => ({name, place: `scenarioPoints.${name}`})),
  ];
  const noScenarios = named.filter(({name}) => !isScenario(name, labs)).map(({name, place}) => {
    const ofCourse = name.replace('-', `-${COURSE_PREFIX}`);
    return `${place}: there is no such scenario; one is named as in its replay token, such as ` +
      `"${isScenario(ofCourse, labs) ? ofCourse : '5-random-five'}"`;
  });
  return [
    ...noLabs, ...noScenarios, ...excusedFromNone(found, numbers),
    ...findUnknownColumnLabs(found, numbers), ...tooMuchIn(found, labs),
    ...findLabsWithoutSteps(found, labs),
  ];
}

function findLabsWithoutSteps(found: unknown, labs: readonly Lab[]): readonly string[] {
  const listed = isRecord(found) ? found['stepPoints'] : undefined;
  if (!Array.isArray(listed)) return [];
  const numbers = labs.map(({number}) => number).join(', ');
  return listed.filter(number => Number.isInteger(number) && number >= 0).flatMap(number => {
    const lab = labs.find(candidate => candidate.number === number);
    if (lab === undefined) return `stepPoints: there is no lab ${number}; the labs are ${numbers}`;
    // The tests are loaded only if no step takes all the others.
    if (hasStepForEveryTest(lab)) return [];
    const tests = registry.scenariosOf(lab).filter(({points}) => points > 0);
    const stray = tests.find(test => findStepOfTest(lab, test) === undefined);
    if (stray === undefined) return [];
    return `stepPoints: the test ${number}-${stray.name} has no step; give it one in testsByStep ` +
      `of labs/${folderOf(lab)}/lab.ts`;
  });
}

function findUnknownColumnLabs(found: unknown, numbers: readonly number[]): readonly string[] {
  const columns = recordAt(found, 'columns');
  return Object.keys(columns).flatMap(name => {
    const {lab} = recordAt(columns, name);
    if (!Number.isInteger(lab) || numbers.includes(Number(lab))) return [];
    return `columns.${name}.lab: there is no lab ${Number(lab)}; the labs are ` +
      numbers.join(', ');
  });
}

/** Settings by lab: those of the class, of each tutor group and of each student. */
function labSettingsIn(
  found: unknown,
): readonly {readonly place: string; readonly settings: Loose}[] {
  const some = ['sections', 'students'].flatMap(of => Object.keys(recordAt(found, of))
    .map(name => ({
      place: `${of}.${name}.labs`, settings: recordAt(recordAt(recordAt(found, of), name), 'labs'),
    })));
  return [{place: 'labs', settings: recordAt(found, 'labs')}, ...some];
}

function excusedFromNone(found: unknown, numbers: readonly number[]): readonly string[] {
  const students = recordAt(found, 'students');
  return Object.keys(students).flatMap(name => {
    const {excused} = recordAt(students, name);
    if (!Array.isArray(excused)) return [];
    return excused.filter(lab => Number.isInteger(lab) && !numbers.includes(Number(lab)))
      .map(lab => `students.${name}.excused: there is no lab ${String(lab)}; the labs are ` +
        numbers.join(', '));
  });
}

/** Single scenarios cannot be worth more than their lab. */
function tooMuchIn(found: unknown, labs: readonly Lab[]): readonly string[] {
  const points = Object.entries(recordAt(found, 'scenarioPoints'));
  return labs.flatMap(({number, points: own}) => {
    const {points: worth = own} = recordAt(recordAt(found, 'labs'), String(number));
    const sum = points.filter(([name]) => name.startsWith(`${number}-`))
      .reduce((all, [, each]) => all + Number(each), 0);
    return typeof worth !== 'number' || !(sum > Math.max(0, worth)) ? [] : [
      `scenarioPoints: scenarios of lab ${number} have ${roundPoints(sum)} points, and the lab ` +
        `is worth ${worth}`,
    ];
  });
}

/** What a file has under a name, or nothing: whatever else it is, the schema tells. */
function recordAt(found: unknown, name: string): Loose {
  const value = isRecord(found) ? found[name] : undefined;
  return isRecord(value) ? value : {};
}

function isScenario(named: string, labs: readonly Lab[]): boolean {
  const [, number, name] = /^(\d+)-(.+)$/.exec(named) ?? [];
  const lab = labs.find(one => one.number === Number(number));
  return lab !== undefined && [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)]
    .some(one => one.name === name);
}

/** Field by field; what has names of the instructor's own is taken whole. */
function merged<Whole extends Loose>(defaults: Whole, given: Loose): Whole {
  const result: Record<string, unknown> = {...defaults};
  for (const [field, value] of Object.entries(given)) {
    const known = defaults[field];
    result[field] = isRecord(known) && isRecord(value) ? merged(known, value) : value;
  }
  return result as Whole;
}
