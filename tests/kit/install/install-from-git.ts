/**
 * Installs the kit from git into a project, as docs/imports.md describes.
 *
 * npm needs minutes to fetch, pack and unpack all bundled packages. So it usually gets a kit that
 * asks for only three of them, and the others are linked afterwards. FULL_SIZE=1 installs the
 * kit unchanged.
 * Read next: installed-kit.long.spec.ts.
 */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {studentLock} from '../../../harness/handout/student-package';
import {root} from '../../../harness/host/register.js';
import {readKitFile} from '../../../harness/parts/kit-files';
import {run} from '../../../harness/system/processes/run-command';
import {bySize, IS_FULL_SIZE} from '../full-size';

interface KitPackage {
  readonly dependencies: Readonly<Record<string, string>>;
  readonly bundleDependencies: readonly string[];
}

interface Lock {
  readonly packages: Readonly<Record<string, LockedPackage>>;
}

type PlacedPackage = readonly [place: string, locked: LockedPackage];

interface LockedPackage {
  readonly version: string;
  readonly inBundle?: true;
  readonly dev?: true;
  readonly optional?: true;
}

/** A plain package, a scoped one, and one that needs others. */
const SAMPLE = ['commander', '@cspotcode/source-map-support', 'fflate'];

export const KIT_PACKAGE = JSON.parse(readKitFile('package.json')) as KitPackage;
const LOCK = JSON.parse(readKitFile('package-lock.json')) as Lock;
const SAMPLED_PACKAGE = {
  ...KIT_PACKAGE, devDependencies: {},
  dependencies: Object.fromEntries(SAMPLE.map(name => [name, KIT_PACKAGE.dependencies[name]])),
  bundleDependencies: KIT_PACKAGE.bundleDependencies.filter(name => SAMPLE.includes(name)),
};

/** Lists the packages that the kit needs on every system. */
function testedPackages(): readonly PlacedPackage[] {
  return Object.entries(LOCK.packages)
    .filter(([place, {dev, optional}]) => place !== '' && !dev && !optional);
}

/** Lists those of them that npm itself installs. */
export function packagesFromNpm(): readonly PlacedPackage[] {
  const sampled = studentLock(SAMPLED_PACKAGE)['packages'] as object;
  return testedPackages().filter(([place]) => IS_FULL_SIZE || place in sampled);
}

/** @param scratch takes the repository, and npm's temporary files. */
export async function installFromGit(project: string, scratch: string): Promise<void> {
  const repository = path.join(scratch, 'kit.git');
  const packageText = readKitFile('package.json');
  commitKit(repository, bySize({usual: JSON.stringify(SAMPLED_PACKAGE), full: packageText}));
  const {code, output} = await run(project, {
    command: 'npm install', program: 'npm', variables: {TMPDIR: scratch},
    words: ['install', '--prefer-offline', '--no-audit', '--no-fund', `git+file://${repository}`],
  });
  expect(code, output).to.equal(0);
  if (!IS_FULL_SIZE) linkOtherPackages(project);
}

/** Commits the kit's files as they are now, with this text as package.json. */
function commitKit(repository: string, packageText: string): void {
  const git = (words: readonly string[], input = ''): string => execFileSync('git', [
    '--git-dir', repository, '--work-tree', root,
    '-c', 'user.name=kit', '-c', 'user.email=kit@example.org', ...words,
  ], {encoding: 'utf8', cwd: root, input, stdio: 'pipe'}).trim();
  git(['init', '--quiet']);
  // npm clones it twice, and git would spend seconds on making each clone small.
  git(['config', 'core.compression', '0']);
  git(['config', 'pack.window', '0']);
  git(['add', '--all']);
  const blob = git(['hash-object', '-w', '--stdin'], packageText);
  git(['update-index', '--cacheinfo', `100644,${blob},package.json`]);
  git(['commit', '--quiet', '--message', 'The kit']);
}

/**
 * Puts the other packages where npm would: bundled ones into the kit, the native compiler beside
 * it. Development packages stay out, so a kit that imports one still fails.
 */
function linkOtherPackages(project: string): void {
  const kit = path.join(project, 'node_modules/flotilla');
  fs.copyFileSync(path.join(root, 'package.json'), path.join(kit, 'package.json'));
  const fromNpm = new Map(packagesFromNpm());
  for (const [place, {inBundle}] of testedPackages()) {
    if (place.includes('/node_modules/') || fromNpm.has(place)) continue;
    const link = path.join(inBundle ? kit : project, place);
    fs.mkdirSync(path.dirname(link), {recursive: true});
    fs.symlinkSync(path.join(root, place), link, 'junction');
  }
}
