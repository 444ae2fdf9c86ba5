/**
 * `npm run fixtures`: makes the fixtures of a release with the release's own program.
 *
 * README.md beside the specs says how to call it, and what each fixture is for.
 */
import {Command} from 'commander';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {WrongUse} from '../../../../harness/system/wrong-use';
import {pack} from '../archive';
import {FIXTURES, LAST_RELEASE, RELEASES} from '../fixtures';
import {checkOut, findCommit} from './checkout';
import {makeResults} from './class';
import {makeClassWithRoster} from './class-with-roster';
import {writeCommands} from './commands';
import {makeCourseOfZeros} from './course-of-zeros';
import {makeCourseWithDownloads} from './course-with-downloads';
import {makeDataFolders} from './data-folder';
import {writeExports} from './exports';
import {copyManual} from './manual';
import {copyProgram} from './program';
import {declareRaft} from './raft-types';
import {Release} from './release';
import {PROGRAM_FILES, addRelease} from './release-list';
import {makeTerms} from './terms';
import {writeTokens} from './tokens';

/** Each makes its fixtures, is called by name, and returns the folders that are to be packed. */
const MAKERS = {
  data: async (release: Release, {work}: Places) => {
    await makeDataFolders(release, path.join(work, 'data'));
    return ['data'];
  },
  tests: async (release: Release, {work, target}: Places) => {
    const labs = fs.readdirSync(release.at('labs')).filter(name => /^\d+-/.test(name));
    fs.writeFileSync(path.join(target, 'labs.json'), `${JSON.stringify(labs)}\n`);
    copyTests(release, path.join(work, 'tests'));
    return ['tests'];
  },
  manual: async (release: Release, {work}: Places) => {
    copyManual(release, path.join(work, 'manual'));
    return ['manual'];
  },
  solution: async (release: Release, {work}: Places) => {
    release.copyFiles(file => /^(reference|skeleton)\//.test(file), path.join(work, 'solution'));
    return ['solution'];
  },
  mutants: async (release: Release, {work}: Places) => {
    release.copyFiles(file => /^tests\/kit\/mutants\/\d/.test(file), path.join(work, 'mutants'));
    return ['mutants'];
  },
  program: async (release: Release, {work}: Places) => {
    copyProgram(release, path.join(work, 'program'));
    return ['program'];
  },
  exports: async (release: Release, {work}: Places) => {
    writeExports(release, path.join(work, 'exports'));
    return ['exports'];
  },
  results: async (release: Release, {work, target}: Places) => {
    await makeResults(release, {work, settings: target});
    return ['class', 'results'];
  },
  terms: async (release: Release, {work}: Places) => {
    await makeTerms(release, work);
    return ['terms'];
  },
  roster: async (release: Release, {work}: Places) => {
    await makeClassWithRoster(release, work);
    return ['roster'];
  },
  course: async (release: Release, {work}: Places) => {
    await makeCourseWithDownloads(release, path.join(work, 'course'));
    return ['course'];
  },
  zeros: async (release: Release, {work}: Places) => {
    await makeCourseOfZeros(release, work);
    return ['zeros'];
  },
  raft: async (release: Release, {work}: Places) => {
    declareRaft(release, {work: path.join(work, 'declared'), target: path.join(work, 'raft')});
    return ['raft'];
  },
  commands: async (release: Release, {target}: Places) => {
    writeCommands(release, path.join(target, 'commands.json'));
    return [];
  },
  tokens: async (release: Release, {work, target}: Places) => {
    await writeTokens(release, path.join(target, 'tokens.json'));
    fs.cpSync(release.at('reference'), path.join(work, 'reference'), {recursive: true});
    return ['reference'];
  },
};

/** A new release gets these. The others hold stored data, and are made when its format changes. */
const USUAL_KINDS = [...Object.keys(PROGRAM_FILES), 'solution', 'raft'];
const HASH_LENGTH = 8;

interface Options {
  readonly checkout?: string;
}

interface Places {
  /** Of this run alone. */
  readonly work: string;
  /** Where the release's fixtures are kept. */
  readonly target: string;
}

/** Of the labs, with the helpers beside them; not those of the kit itself. */
function copyTests(release: Release, target: string): void {
  for (const folder of fs.readdirSync(release.at('tests'))) {
    if (folder === 'kit') continue;
    fs.cpSync(release.at('tests', folder), path.join(target, folder), {
      recursive: true, preserveTimestamps: true,
    });
  }
}

async function make(named: string, kinds: readonly string[], {checkout}: Options): Promise<void> {
  const unknown = kinds.find(kind => !Object.hasOwn(MAKERS, kind));
  if (unknown !== undefined) {
    throw new WrongUse(`no fixture is called "${unknown}". Try ${Object.keys(MAKERS).join(', ')}`);
  }
  const commit = findCommit(named);
  if (checkout !== undefined && findCommit('HEAD', checkout) !== commit) {
    throw new WrongUse(`${checkout} is not a checkout of ${named}`);
  }
  const name = RELEASES.find(known => commit.startsWith(known)) ?? commit.slice(0, HASH_LENGTH);
  const isNew = !RELEASES.includes(name);
  const wanted = isNew || kinds.length === 0 ? [...USUAL_KINDS, ...kinds] : kinds;
  if (!isNew && name !== LAST_RELEASE && wanted.some(kind => Object.hasOwn(PROGRAM_FILES, kind))) {
    throw new WrongUse(`only the last release keeps its programs, so name the data to make`);
  }
  const work = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-fixtures-')));
  try {
    const release = new Release(path.resolve(checkout ?? path.join(work, 'checkout')));
    if (checkout === undefined) checkOut(commit, release.folder);
    // A checkout that lacks a package refuses every command, which would be recorded as released.
    await release.run(['--version'], {cwd: work});
    await runMakers(release, wanted, {work, target: path.join(FIXTURES, name)});
  } finally {
    fs.rmSync(work, {recursive: true, force: true});
  }
  if (isNew) addRelease(FIXTURES, name);
  process.stdout.write(`The fixtures are in ${path.relative('.', path.join(FIXTURES, name))}.\n`);
  if (isNew) process.stdout.write(`Add ${name} to "Releases" in CHANGELOG.md, and commit both.\n`);
}

async function runMakers(
  release: Release, kinds: readonly string[], {work, target}: Places,
): Promise<void> {
  fs.mkdirSync(target, {recursive: true});
  for (const [kind, maker] of Object.entries(MAKERS)) {
    if (!kinds.includes(kind)) continue;
    process.stdout.write(`Making ${kind}\n`);
    for (const archive of await maker(release, {work, target})) {
      await pack(path.join(work, archive), path.join(target, `${archive}.tar.br`));
    }
  }
}

new Command('npm run fixtures --')
  .description('Record a release. Its programs replace those of the release before.')
  .argument('<commit>', 'the released commit')
  .argument('[kinds...]', `the fixtures to make (default: ${USUAL_KINDS.join(' ')})`)
  .option('--checkout <folder>', 'use this installed checkout of the commit')
  .exitOverride(({exitCode}) => process.exit(exitCode === 0 ? 0 : 2))
  .action(make)
  .parseAsync()
  .catch((error: unknown) => {
    if (!(error instanceof WrongUse)) throw error;
    process.stderr.write(`${error.message}\n`);
    process.exitCode = 2;
  });
