/**
 * Finds the tests whose title or group has changed since a release. Hidden tests are left out.
 *
 * Read next: make/former-titles.ts; former-titles.long.spec.ts.
 */
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {kitCopy, replaceTests} from './kit-with-tests';

type ReleasedTest = Pick<ScenarioDefinition, 'lab' | 'name' | 'group' | 'title'>;

export interface RewordedTest {
  readonly former: ReleasedTest;
  /** It is undefined if no test has the former one's id. */
  readonly current: ScenarioDefinition | undefined;
}

const LAB_SPEC = /^(\d+-[\w-]+|warm-up)[\\/][^\\/]+\.spec\.ts$/;
/**
 * This runs in another process, because a registry takes only one title for each id. It skips spec
 * files that import something that the kit has removed.
 */
const PRINT_TESTS = `JSON.stringify(process.argv.slice(1).flatMap(file => {
  try {
    return require('./harness/scenario/registry').registry.scenariosIn([file]);
  } catch (error) {
    if (error.name === 'RemovedImport') return [];
    throw error;
  }
}).map(({lab, name, group, title}) => ({lab, name, group, title})))`;

export async function findRewordedTests(release: string): Promise<readonly RewordedTest[]> {
  const released = await listReleasedTests(release);
  const labNumbers = new Set(released.map(({lab}) => lab));
  const today = [...labNumbers].flatMap(number =>
    registry.homeScenariosOf({lab: findLab(number < 0 ? 'warm-up' : String(number))}));
  return released.flatMap(former => {
    const current = today.find(({lab, name}) => lab === former.lab && name === former.name);
    const isSame = current?.title === former.title && current.group === former.group;
    return isSame ? [] : [{former, current}];
  });
}

async function listReleasedTests(release: string): Promise<readonly ReleasedTest[]> {
  const kit = kitCopy(release);
  try {
    await replaceTests(release, kit);
    const tests = path.join(kit, 'tests');
    const specs = fs.readdirSync(tests, {recursive: true, encoding: 'utf8'})
      .filter(file => LAB_SPEC.test(file))
      .map(file => path.join(tests, file));
    const words = ['-r', './harness/host/register.js', '-p', PRINT_TESTS, ...specs];
    const printed = execFileSync(process.execPath, words, {cwd: root, encoding: 'utf8'});
    return JSON.parse(printed) as readonly ReleasedTest[];
  } finally {
    fs.rmSync(kit, {recursive: true, force: true});
  }
}
