/**
 * Makes the servers that students hunt mistakes on: compiled builds of the reference.
 *
 * Promises: no build is a whole solution. Each has a small fault that tests of its lab find
 * and hunts do not; so have those without a mistake.
 * Read next: planted.ts; ../sealed/sealed-build.ts; ../../tutor/hunt/hunted.ts, which reads the
 * result.
 */
import fs from 'node:fs';
import path from 'node:path';
import {allMutants} from '../../../tests/kit/mutants/lay-over';
import type {Mutant} from '../../../tests/kit/mutants/mutant';
import {root} from '../../host/register.js';
import type {Builds, HuntedLab} from '../../tutor/hunt/hunted';
import {findLab, withNeeded} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {filesOf} from '../choice';
import {buildsOf} from '../sealed/sealed-build';
import {PLANTED} from './planted';

/** The small fault of each file: a mutant that breaks no rule in a hunt. */
export const FAULTS: Readonly<Record<string, string>> = {
  'log.ts': '1 L-R30-hands-out', 'terms.ts': '3 keeps-match-index',
  'replication.ts': '3 never-restarts-the-timer', 'commit.ts': '4 twenty-at-once',
  'election.ts': '5 no-timer-on-grant',
};

/** Lab 7b asks for these methods of the log. No hunt calls them, so its builds lack their code. */
const SNAPSHOT_METHODS = /^( {2}(?:discardThrough|resetTo)\(.*\{)\r?\n[^]*?^ {2}\}/gm;

const made = new Map<number, HuntedLab>();

/** Makes them once in a process. */
export function huntedLab({number}: Lab): HuntedLab {
  let hunted = made.get(number);
  if (hunted === undefined) made.set(number, hunted = makeLab(number));
  return hunted;
}

function makeLab(lab: number): HuntedLab {
  const mutants = new Map(allMutants().map(mutant => [`${mutant.lab} ${mutant.id}`, mutant]));
  const mutantNamed = (name: string): Mutant => {
    const mutant = mutants.get(name);
    if (mutant === undefined) throw new Error(`there is no mutant ${name} to plant`);
    return mutant;
  };
  const textOf = (file: string, mistakes: readonly Mutant[]): string =>
    [...mistakes, mutantNamed(FAULTS[file]!)].reduce(
      edited, fs.readFileSync(path.join(root, 'reference', file), 'utf8'))
      .replace(SNAPSHOT_METHODS, '$1 throw new Error(\'a hunt has no snapshots\'); }');
  // A copy without later labs shall not have their files.
  const present = filesOf(withNeeded([findLab(String(lab))])).map(({file}) => file);
  const right = Object.fromEntries(present.filter(file => Object.hasOwn(FAULTS, file))
    .map(file => [file, textOf(file, [])]));
  return {
    right: builds(right),
    mistakes: (PLANTED[lab] ?? []).map(({mutant, told, hint}) => {
      const mistake = mutantNamed(`${lab} ${mutant}`);
      return {told, hint, builds: builds({[mistake.file]: textOf(mistake.file, [mistake])})};
    }),
  };
}

function edited(text: string, {id, file, edits}: Mutant): string {
  return edits.reduce((all, {find, replace}) => {
    if (all.split(find).length !== 2) {
      throw new Error(`${id} cannot be planted in reference/${file}: it has not once ${find}`);
    }
    return all.replace(find, () => replace);
  }, text);
}

function builds(texts: Builds): Builds {
  const files = Object.entries(texts).map(([file, text]) =>
    [path.join(root, 'reference', file), text] as const);
  return Object.fromEntries([...buildsOf(new Map(files))].map(([file, build]) =>
    [path.basename(file), build]));
}
