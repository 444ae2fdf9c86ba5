/**
 * Makes the fixtures of a release with the release's own program.
 *
 * README.md beside the specs says how to call it, and what each fixture is for.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {pack} from '../archive';
import {makeResults} from './class';
import {makeClassWithRoster} from './class-with-roster';
import {writeCommands} from './commands';
import {makeCourseWithDownloads} from './course-with-downloads';
import {makeDataFolders} from './data-folder';
import {copyManual} from './manual';
import {declareRaft} from './raft-types';
import {Release} from './release';
import {makeTerms} from './terms';
import {writeTokens} from './tokens';

const FIXTURES = path.join(__dirname, '../fixtures');

/** Each makes its fixtures, is called by name, and returns the folders that are to be packed. */
const MAKERS = {
  data: async (release: Release, {work}: Places) => {
    await makeDataFolders(release, path.join(work, 'data'));
    return ['data'];
  },
  tests: async (release: Release, {work}: Places) => {
    copyTests(release, path.join(work, 'tests'));
    return ['tests'];
  },
  manual: async (release: Release, {work}: Places) => {
    copyManual(release, path.join(work, 'manual'));
    return ['manual'];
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
  raft: async (release: Release, {work}: Places) => {
    declareRaft(release, {work: path.join(work, 'declared'), target: path.join(work, 'raft')});
    return ['raft'];
  },
  commands: async (release: Release, {target}: Places) => {
    await writeCommands(release, path.join(target, 'commands.json'));
    return [];
  },
  tokens: async (release: Release, {work, target}: Places) => {
    fs.mkdirSync(target, {recursive: true});
    await writeTokens(release, path.join(target, 'tokens.json'));
    fs.cpSync(release.at('reference'), path.join(work, 'reference'), {recursive: true});
    return ['reference'];
  },
};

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

async function make(checkout: string, name: string, wanted: readonly string[]): Promise<void> {
  const release = new Release(path.resolve(checkout));
  const target = path.join(FIXTURES, name);
  const work = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-fixtures-'));
  for (const [part, maker] of Object.entries(MAKERS)) {
    if (wanted.length > 0 && !wanted.includes(part)) continue;
    for (const archive of await maker(release, {work, target})) {
      await pack(path.join(work, archive), path.join(target, `${archive}.tar.br`));
    }
  }
  fs.rmSync(work, {recursive: true, force: true});
}

const [checkout = '', name = '', ...wanted] = process.argv.slice(2);
void make(checkout, name, wanted);
