/**
 * Builds and starts a sample in each of a course's languages, inside the sandbox.
 *
 * Promises: a fault of the grader's machine is found before it can cost a student points.
 * Read next: program-stage.ts; known-tools.json, which has the samples.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../host/register.js';
import {listLanguages} from '../../scenario/programs/languages';
import type {NamedLanguage} from '../../scenario/programs/languages';
import {isNewer, versionCommand, versionIn} from '../../scenario/programs/versions';
import type {Versions} from '../../scenario/programs/versions';
import type {Lab} from '../../scenario/labs';
import {isProgramSource} from '../../system/source-names';
import {WrongUse} from '../../system/wrong-use';
import {worthOf} from '../model/policy';
import type {Policy} from '../model/policy';
import {forbidsPrograms} from '../model/sandbox-identity';
import {ProgramStage, readSources} from './program-stage';
import type {NotBuilt} from './program-stage';
import {findSandbox} from './sandbox';
import type {Sandbox, SandboxOptions} from './sandbox';
import {DEFAULT_JDK_PACKAGE, chooseJdkPackage, oldestJdkToInstall} from './system-jdk';

const LINES_SHOWN = 8;
const NEWER_VERSION_ADVICE = 'A language\'s "folders" can name a newer installation, and its ' +
  '"packages" say what Gradescope\'s setup and the example workflows install.';

interface KnownTool {
  readonly packages: readonly string[];
  /** A program that answers hello. MAIN stands for the main file's name without its ending. */
  readonly sample?: Readonly<Record<string, string>>;
}

export interface Trial {
  readonly labs: readonly Lab[];
  readonly policy: Policy;
  readonly sandbox?: Pick<SandboxOptions, 'atMost' | 'expected'>;
  /** The versions that students were told. Those of the policy override them. */
  readonly releasedVersions?: Versions;
}

export function gradedLanguages({labs, policy}: Trial): readonly NamedLanguage[] {
  const isGraded = labs.some(lab => lab.isFromScratch === true && worthOf(policy, lab) > 0);
  return isGraded ? listLanguages(policy.languages) : [];
}

/** Returns the packages for this machine. */
export function packagesOf(language: NamedLanguage): readonly string[] {
  if (leavesJdkToKit(language)) return [chooseJdkPackage(language)];
  return language.packages ?? knownTool(language)?.packages ?? [];
}

/** Says what another machine will install. */
export function describeInstallation(language: NamedLanguage): string {
  if (leavesJdkToKit(language)) return `a JDK of version ${oldestJdkToInstall(language)} or later`;
  return packagesOf(language).join(', ') || 'nothing (set "packages" in the policy)';
}

function leavesJdkToKit(language: NamedLanguage): boolean {
  if (language.packages !== undefined) return false;
  return knownTool(language)?.packages.includes(DEFAULT_JDK_PACKAGE) === true;
}

/**
 * Returns the versions that the sandbox has. A run that may start no program needs no language.
 *
 * @throws WrongUse
 */
export async function tryLanguages(trial: Trial, slot = 0): Promise<Versions> {
  const languages = gradedLanguages(trial);
  if (languages.length === 0) return {};
  const {expected, atMost = 1} = trial.sandbox ?? {};
  if (expected !== undefined && forbidsPrograms(expected)) return {};
  const versions: Record<string, string> = {};
  const sandbox = await findSandbox({atMost: expected?.tier ?? atMost, usesDeno: false, slot});
  try {
    for (const language of languages) {
      const {name, version: promised = trial.releasedVersions?.[name]} = language;
      const version = await tryLanguage(sandbox, language, promised).catch(async (error: Error) => {
        await sandbox.expectSound();
        throw new WrongUse(`lab 12 takes ${name}, which does not work in this machine's ` +
          `sandbox: ${error.message}\nFix that, or change "languages" in the policy ` +
          '(docs/policy.md).');
      });
      if (version !== undefined) versions[name] = version;
    }
  } finally {
    await sandbox.close();
  }
  return versions;
}

async function tryLanguage(
  sandbox: Sandbox, language: NamedLanguage, promised: string | undefined,
): Promise<string | undefined> {
  const sample = sampleOf(language);
  const stage = sandbox.openCompiled(new Map(Object.entries(sample ?? {})));
  const program = new ProgramStage(stage, '', language);
  const {reason, output, hasStarted} = await program.runTool(versionCommand(language));
  // An unknown tool may lack the option that prints a version.
  const isExcused = hasStarted && knownTool(language) === undefined;
  if (reason !== undefined && !isExcused) throw errorOf({reason, output});
  const version = reason === undefined ? versionIn(output) : undefined;
  if (version !== undefined && isNewer(promised ?? version, version)) {
    throw new Error(`it has version ${version}, and students are promised ${promised}\n` +
      NEWER_VERSION_ADVICE);
  }
  const {oldestVersion} = language;
  if (version !== undefined && isNewer(oldestVersion ?? version, version)) {
    throw new Error(`it has version ${version}, and the starter needs ${oldestVersion}\n` +
      NEWER_VERSION_ADVICE);
  }
  if (sample === undefined) return version;
  const unready = await program.buildSample() ?? await program.whyNoGreeting();
  if (unready !== undefined) throw errorOf(unready);
  return version;
}

function errorOf({reason, output}: NotBuilt): Error {
  const lines = output.match(/.+/g) ?? [];
  return new Error([reason, ...lines.slice(0, LINES_SHOWN)].join('\n  '));
}

function knownTool(language: NamedLanguage): KnownTool | undefined {
  const table = fs.readFileSync(path.join(__dirname, 'known-tools.json'), 'utf8')
    .replaceAll('MAIN', path.parse(language.file).name);
  const [tool] = versionCommand(language);
  return (JSON.parse(table) as Record<string, KnownTool>)[path.parse(tool).name];
}

/** Undefined if the kit has no sample that fits the course's commands. */
function sampleOf(language: NamedLanguage): KnownTool['sample'] {
  if (language.sample !== undefined) return readSources(path.resolve(root, language.sample));
  const {file, build = '', run} = language;
  if (file.endsWith('.java') && !run.includes(` ${path.parse(file).name}`)) return undefined;
  const sample = knownTool(language)?.sample ?? {};
  const namedFiles = `${file} ${build} ${run}`.split(/[\s"'/]/).filter(isProgramSource);
  return namedFiles.every(name => name in sample) ? sample : undefined;
}
