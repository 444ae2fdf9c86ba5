/**
 * `flotilla replay <token> --values <function>`: every call of a function, line by line.
 *
 * Read next: recorded-run.ts; value-lines.ts.
 */
import type {ModuleSource} from '../../../host/box';
import {path} from '../../../host/surroundings';
import type {Guard} from '../../../host/limits/watchdog';
import type {Look} from '../../report/look';
import {callLines} from './value-lines';
import type {ScenarioDefinition} from '../../../scenario/definition';
import {nearestName} from '../../../scenario/nearest-name';
import type {RunOptions} from '../../../scenario/run';
import {modulesOf} from '../../../scenario/subject';
import type {Subject} from '../../../scenario/subject';
import {recordRun, tracedCodeOf} from './recorded-run';
import {WrongUse} from '../../../system/wrong-use';
import {grouped} from '../../../world/text-layout';

interface OwnFunction {
  readonly name: string;
  /** With its file: 'kv-store.apply'. */
  readonly fullName: string;
  readonly source: ModuleSource;
}

const STATEMENTS_MAX = 500_000;
const CALLS_MAX = 1_000;
const CALL_ROWS_MAX = 100;

/** @throws WrongUse unless exactly one of the student's files has such a function. */
export function functionNamed(
  asked: string, definition: ScenarioDefinition, subject: Subject,
): OwnFunction {
  if (subject.program !== undefined) {
    throw new WrongUse('--values needs TypeScript files, so it cannot be used with a program');
  }
  const sources = ownSources(subject, definition.lab);
  const functionsByFile = sources.map(functionsIn);
  const all = functionsByFile.flatMap(functions => functions ?? []);
  const found = all.filter(({name, fullName}) => [name, fullName].includes(asked));
  if (found.length === 1) return found[0]!;
  if (found.length > 1) {
    const choices = found.map(({fullName}) => fullName).join(' or ');
    throw new WrongUse(`several files have a function "${asked}"; write ${choices}`);
  }
  const broken = sources[functionsByFile.indexOf(undefined)];
  if (broken !== undefined) {
    throw new WrongUse(`cannot look for "${asked}" in ${broken.shownAs}, which does not compile`);
  }
  const nearest = nearestName(asked, all.flatMap(({name, fullName}) => [name, fullName]));
  throw new WrongUse(`your code for this run has no function "${asked}"` +
    (nearest === undefined ? '' : `; did you mean ${nearest}?`));
}

export function ownSources(subject: Subject, lab: number): readonly ModuleSource[] {
  return [...new Set(Object.values(modulesOf(subject, lab)))]
    .filter(({file}) => file.endsWith('.ts') && file.startsWith(subject.folder + path.sep));
}

/** Undefined if the file does not compile. */
function functionsIn(source: ModuleSource): readonly OwnFunction[] | undefined {
  try {
    const names = new Set(tracedCodeOf(source).statements.map(({inside}) => inside.name));
    return [...names].filter(name => name !== '')
      .map(name => ({name, source, fullName: `${path.basename(source.file, '.ts')}.${name}`}));
  } catch {
    return undefined;
  }
}

export async function allCallLines(
  {name, source}: OwnFunction, definition: ScenarioDefinition,
  {watchdog, look, ...run}:
    Omit<RunOptions, 'host'> & {readonly watchdog: Guard | undefined; readonly look: Look},
): Promise<readonly string[]> {
  const {calls: all, sourceLines, isCutOff} =
    await recordRun(definition, run, {source, watchdog, statementsMax: STATEMENTS_MAX});
  const own = all.filter(({inside}) => inside.name === name);
  const lines = callLines({calls: own.slice(-CALLS_MAX), sourceLines}, look,
    {rowsMax: CALL_ROWS_MAX});
  return [
    ...own.length > CALLS_MAX
      ? [`These are the last ${grouped(CALLS_MAX)} of ${grouped(own.length)} calls.`] : [],
    ...own.length === 0 ? [`Nothing called ${name}.`] : lines,
    ...isCutOff ? [`The recording ends here, after ${grouped(STATEMENTS_MAX)} statements.`] : [],
  ];
}
