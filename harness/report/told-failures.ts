/**
 * All failures of a run: the first of each cause in full, the others in a line each.
 *
 * Promises: three scenarios are told in full at most. Nobody reads the tenth page before the first
 * mistake is mended, and many failures go with it. Tests that are no scenarios are told in full.
 * Read next: failures-alike.ts, render-failure.ts.
 */
import type {FixFirst, FunctionToFix} from '../scenario/fix-first';
import {headingOf} from '../scenario/outcome';
import type {ScenarioResult} from '../scenario/outcome';
import {replayCommandFor} from '../scenario/token';
import {counted, cut} from '../world/text-layout';
import {
  alikeLines, groupFailures, lineOfFailure, LINE_WIDTH, numberOf, numbersOf,
} from './failures-alike';
import type {NumberedFailure} from './failures-alike';
import type {LabReportOptions} from './lab-report';
import type {Look} from './look';
import {paintFor, tidy} from './look';
import {renderError} from './plain-test';
import {renderFailure} from './render-failure';
import type {FailureOptions} from './render-failure';
import {callLines} from './value-lines';

const IN_FULL = 3;
/** Lines of one failure, if the whole run is to fit a page or two. Fewer if a story follows. */
const BRIEF_LINES = 30;
const BESIDE_STORY_LINES = 24;
const CALL_ROWS_MAX = 16;

type Group = readonly [NumberedFailure, ...NumberedFailure[]];

/** The failures that are told in full, in their order. */
export function failuresToTell(
  failures: readonly NumberedFailure[], fixFirst?: FixFirst,
): readonly NumberedFailure[] {
  return groupsByRoom(failures, fixFirst).inFull.map(([told]) => told);
}

function groupsByRoom(
  failures: readonly NumberedFailure[], fixFirst: FixFirst | undefined,
): {readonly inFull: readonly Group[]; readonly inLines: readonly Group[]} {
  const isThrough = (failure: NumberedFailure): boolean => ranSuspect(failure, fixFirst);
  const [first, ...others] = failures.filter(isThrough);
  const cause: readonly Group[] = first === undefined ? [] : [[first, ...others]];
  const groups = [...cause, ...groupFailures(failures.filter(one => !isThrough(one)))];
  const plain = groups.filter(([{result}]) => result === undefined);
  const scenarios = groups.filter(([{result}]) => result !== undefined);
  return {
    inFull: [...plain, ...scenarios.slice(0, IN_FULL)].sort(([a], [b]) => a.number - b.number),
    inLines: scenarios.slice(IN_FULL),
  };
}

/** `through` lists only tests that were repeated. For the others, a stack shows what ran. */
function ranSuspect({result}: NumberedFailure, fixFirst: FixFirst | undefined): boolean {
  if (fixFirst?.kind !== 'function') return false;
  if (fixFirst.isRunByMost === true || fixFirst.isUnsure === true) return false;
  const stack = result?.shown.failure?.parts.stack ?? [];
  return fixFirst.through.some(({lab, name}) => result?.lab === lab && result.name === name) ||
    stack.some(frame => functionAndFile(frame) === functionAndFile(fixFirst.place));
}

/** 'send (skeleton/timing.ts' of 'Timing.send (skeleton/timing.ts:29)'. */
function functionAndFile(place: string): string {
  return place.replace(/^\S*\./, '').replace(/:\d+\)$/, '');
}

/** The blocks of text, with an empty line to come between them. */
export function toldFailures(
  failures: readonly NumberedFailure[], options: LabReportOptions, fixFirst?: FixFirst,
): readonly (readonly string[])[] {
  const isThrough = (failure: NumberedFailure): boolean => ranSuspect(failure, fixFirst);
  const hasStory = failures.some(isThrough) &&
    failures.some(({result}) => (result?.seedsRun ?? 0) > 1);
  const {inFull, inLines} = groupsByRoom(failures, fixFirst);
  const helper = fixFirst?.kind === 'function' && fixFirst.isUnsure !== true ? fixFirst : undefined;
  return [
    ...fixFirst?.kind === 'earlier lab' ? [fixFirstLines(fixFirst, options)] : [],
    ...inFull.map(([told, ...alike]) => [
      ...failureLines(told, {...options, helper}, hasStory ? BESIDE_STORY_LINES : BRIEF_LINES),
      ...alikeLines(told, alike, {
        ...options, ...isThrough(told) && fixFirst?.kind === 'function'
          ? {inWhatWay: `where ${nameIn(fixFirst.place)} ran`} : {},
      }).map(line => line && `     ${line}`),
    ]),
    linesOfOthers(inLines, options),
    ...fixFirst?.kind === 'function' ? [valuesBlock(fixFirst, failures, options)] : [],
  ];
}

function valuesBlock(
  {values}: FunctionToFix, failures: readonly NumberedFailure[], look: Look,
): readonly string[] {
  const told = failures.find(({result}) =>
    result?.lab === values?.test.lab && result?.name === values?.test.name);
  const failure = told?.result?.shown.failure;
  if (values === undefined || told === undefined || failure === undefined) return [];
  const replay = replayCommandFor(failure.token, failure.subject);
  return [
    paintFor(look).bold(`Values in failure ${told.number}):`),
    ...callLines(values, look, {rowsMax: CALL_ROWS_MAX, line: values.line}),
    tidy(`  All calls: ${replay} --values ${values.fullName}`, look),
  ];
}

/** 'becomeLeader' of 'becomeLeader (skeleton/election.ts:120)'. */
function nameIn(place: string): string {
  return place.split(' ')[0]!;
}

function linesOfOthers(groups: readonly Group[], look: Look): readonly string[] {
  const [first] = groups;
  if (first === undefined) return [];
  const {result} = first[0];
  const count = groups.flat().length;
  const form = count > 1 && count === groups.length ? ', in a line each' : '';
  return [
    `  ${counted(count, 'other failure')}${form}:`,
    ...groups.map(([told, ...alike]) => {
      const more = alike.length === 0 ? '' : `  Also: ${numbersOf(alike.map(numberOf))}`;
      const line = tidy(lineOfFailure(told), look);
      return `    ${cut(line, LINE_WIDTH - more.length, look.plain ? '...' : '…')}${more}`;
    }),
    ...result === undefined ? [] : [
      '  To read one in full: npm test -- ' +
        (result.part === undefined ? result.labName : `${result.lab}${result.part.letter}`) +
        ` --grep "${tidy(result.title, look)}"`,
    ],
  ];
}

function failureLines(
  failure: NumberedFailure, options: LabReportOptions & Pick<FailureOptions, 'helper'>,
  linesAtMost: number,
): readonly string[] {
  const {number, result, test} = failure;
  const [outer, title, body] = result === undefined
    ? [test?.path.join(', ') ?? '', test?.title ?? '', renderError(test?.error, options)]
    : [headingOf(result), `${result.section}  ${result.title}`,
      renderFailure(result, {
        ...options, ...tracePath(result, options),
        ...options.brief === true ? {linesAtMost} : {},
      })];
  return [
    `  ${number}) ${tidy(outer, options)}`,
    `       ${paintFor(options).bold(tidy(title, options))}:`,
    ...body.map(line => line === '' ? '' : `     ${line}`),
  ];
}

function tracePath(
  result: ScenarioResult, options: LabReportOptions,
): {readonly tracePath?: string} {
  const path = options.tracePathOf?.(result) ?? null;
  return path === null ? {} : {tracePath: path};
}

/** The lines by which a run with failures ends. An earlier lab is also named before them. */
export function fixFirstLines(fixFirst: FixFirst | undefined, look: Look): readonly string[] {
  if (fixFirst === undefined) return [];
  const {bold} = paintFor(look);
  if (fixFirst.kind === 'earlier lab') {
    const {lab, part} = fixFirst;
    const [number, name] = [`${lab.number}${part?.letter ?? ''}`, (part ?? lab).name];
    return [bold(`Fix lab ${number} first: it fails too (npm test -- ${name}).`)];
  }
  const {place, through, failures, remark, otherPlaces = [], isRunByMost = false} = fixFirst;
  const indented = (text: string, label = ''): string => tidy(label.padEnd(11) + text, look);
  const {field, statement: write} = fixFirst.values?.writer ?? {};
  const doubt = write && `If that line is right, check \`${field}\`. Line ${write.line} wrote ` +
    `it, in ${write.inside.name}.`;
  const remarks = [remark, doubt].flatMap(text => (text === undefined ? [] : indented(text)));
  if (fixFirst.isUnsure === true) {
    return [
      `${bold('Suspects:')}  ${tidy(place, look)}`, ...remarks,
      ...otherPlaces.map(other => indented(other)),
    ];
  }
  const others = failures - through.length;
  const share = failures === 1 || isRunByMost ? ''
    : others === 0 ? ` All ${failures} failed tests ran this function.`
      : ` ${through.length} of the ${failures} failed tests ran this function. ` +
        `The other ${others === 1 ? 'one has' : `${others} have`} another cause.`;
  return [
    `${bold(`Fix first: ${tidy(place, look)}.`)}${share}`,
    ...remarks, ...otherPlaces.map((other, n) => indented(other, n === 0 ? 'Or else:' : '')),
  ];
}
