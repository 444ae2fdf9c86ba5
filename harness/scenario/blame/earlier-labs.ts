/**
 * Finds an earlier lab, or an earlier part of the same lab, that fails too.
 *
 * Promises: only labs whose files ran in the failure are tried, and of these the tables and the
 * short stories. A test of one file alone is tried only if that file ran. A lab that has just been
 * run is not run again. Tests of a long life take as long as hundreds of others, so they are tried
 * only if nothing else has failed here.
 * Read next: ../fix-first.ts.
 */
import type {ScenarioDefinition} from '../definition';
import {allLabs, needsOf} from '../labs';
import type {NamedLab} from '../labs';
import {registry} from '../registry';
import type {RunOptions} from '../run';
import {isTableOrStory, runIfShort} from './watched-runs';

export interface EarlierLabSearch extends Pick<RunOptions, 'subject' | 'host' | 'budget'> {
  /** Files that ran in the failure, as failures name them. */
  readonly files: ReadonlySet<string>;
  /** These have passed in this run. */
  readonly passed: ReadonlySet<ScenarioDefinition>;
  /** True if an ordinary test has failed, which no leak of memory can explain. */
  readonly skipsLongLife?: boolean;
}

/** The lab of a scenario, with its part if it has parts. */
export function labOf({lab: number, part: letter}: ScenarioDefinition): NamedLab {
  const lab = allLabs().find(one => one.number === number)!;
  const part = lab.parts?.find(one => one.letter === letter);
  return part === undefined ? {lab} : {lab, part};
}

/** Files that a lab or its part asks for, as failures name them. */
export function filesAskedFor({lab, part}: NamedLab, subject: string): readonly string[] {
  return (part?.files ?? lab.files.map(({file}) => file)).map(file => `${subject}/${file}`);
}

/** Also lists the files of earlier labs that a part extends. */
export function filesWorkedOn(named: NamedLab, subject: string): readonly string[] {
  const extended = named.part?.goesOnIn?.map(file => `${subject}/${file}`) ?? [];
  return [...filesAskedFor(named, subject), ...extended];
}

/** Tests of a student's own tests say nothing of the student's code. */
export function testsCode({lab, options}: ScenarioDefinition): boolean {
  const {servers, module, protocol} = options;
  return (servers ?? module ?? protocol) !== undefined || needsOf(lab).time === 'timers';
}

export async function earlierLabThatFails(
  failing: NamedLab, {files, passed, ...run}: EarlierLabSearch,
): Promise<NamedLab | undefined> {
  // These failures are never shown, so they need no places in the code.
  const subject = {...run.subject, isUnreadable: true};
  for (const earlier of labsBefore(failing)) {
    const ofLab = filesWorkedOn(earlier, subject.name);
    if (!ofLab.some(file => files.has(file))) continue;
    const testsIdleFile = ({options: {module, servers}}: ScenarioDefinition): boolean => {
      const file = `${subject.name}/${module}.ts`;
      return servers === undefined && ofLab.includes(file) && !files.has(file);
    };
    const tried = registry.scenariosNamed(earlier).filter(one =>
      isTableOrStory(one) && testsCode(one) && !passed.has(one) && !testsIdleFile(one));
    for (const definition of tried) {
      if (run.budget?.allows() === false) return undefined;
      const outcome = await runIfShort(definition, {...run, subject, seed: definition.seeds[0]!});
      if (outcome?.verdict === 'failed') return earlier;
    }
  }
  return undefined;
}

function labsBefore({lab: own, part}: NamedLab): readonly NamedLab[] {
  const {labs, mayUse = []} = needsOf(own.number);
  const earlier = allLabs().filter(({number}) => labs.includes(number) || mayUse.includes(number))
    .flatMap((lab): NamedLab[] => lab.parts?.map(one => ({lab, part: one})) ?? [{lab}]);
  const parts = part === undefined ? [] : own.parts?.slice(0, own.parts.indexOf(part)) ?? [];
  return [...earlier, ...parts.map(one => ({lab: own, part: one}))];
}
