/**
 * Runs a script of the kit under Deno, which is the wall of tiers 3 and 4.
 *
 * Promises: the script may read its mounts and set its time zone, and has no other permission.
 * Deno enforces that outside JavaScript. It reads no settings, and has no folder to keep data in.
 * Danger: never show Deno's stderr once submitted code has run. For an uncaught error, it quotes
 * a line of any file that the code claims to come from.
 * Read next: deno-inside.js, which runs first; probe.ts, which tries the wall.
 */
import fs from 'node:fs';
import {builtinModules} from 'node:module';
import path from 'node:path';
import {pathToFileURL} from 'node:url';
import {packageFolder} from '../../host/folders.js';
import type {Limits} from './limits';
import type {Mount, Program} from './confinement';

/** Deno checks no permission for the imports of its entry, so the entry is always this file. */
export const DENO_ENTRY = 'deno-inside.mjs';

const FIXED_FLAGS = [
  '--no-prompt', '--no-config', '--no-lock', '--no-remote', '--deny-import', '--no-code-cache',
  // In its other modes, Deno lets code read every folder with the name node_modules.
  '--no-npm', '--node-modules-dir=none',
  '--allow-env=TZ', '--ignore-env',
];

/** Node.js has this stack on x64. Deno's own is a little larger. */
const STACK_FLAG = '--stack-size=984';

/** Deno has these modules, and Node.js does not list them. */
const UNLISTED_MODULES = [
  '_stream_duplex', '_stream_passthrough', '_stream_readable', '_stream_transform',
  '_stream_writable', '_tls_common', '_tls_wrap',
];

export interface Deno {
  readonly executable: string;
  /** Such as 'Deno 2.9.6'. */
  readonly name: string;
}

export interface Wall extends Deno {
  /** The guest's package, which has the entry. */
  readonly folder: string;
}

/** A file of JavaScript that either runtime can run. */
export interface Script {
  readonly file: string;
  readonly arguments: readonly string[];
  readonly v8Flags: readonly string[];
  readonly mounts: readonly Mount[];
  readonly limits: Limits;
}

/** Finds the program in the package for this system, so that no install script is needed. */
export function findDeno(): Deno | undefined {
  const {platform, arch} = process;
  const system = `${platform}-${arch}${platform === 'linux' ? '-glibc' : ''}`;
  const folder = packageFolder(`@deno/${system}`, packageFolder('deno'));
  const executable = path.join(folder, platform === 'win32' ? 'deno.exe' : 'deno');
  if (!fs.existsSync(executable)) return undefined;
  const manifest = fs.readFileSync(path.join(folder, 'package.json'), 'utf8');
  const {version} = JSON.parse(manifest) as {readonly version: string};
  return {executable, name: `Deno ${version}`};
}

/** Without a wall, the script runs on Node.js. */
export function programForScript(
  script: Script, {node, wall}: {readonly node: Mount; readonly wall?: Wall | undefined},
): Program {
  if (wall !== undefined) return underDeno(script, wall);
  const {file, v8Flags, mounts, limits} = script;
  return {executable: node, arguments: [...v8Flags, file, ...script.arguments], mounts, limits};
}

/**
 * Makes an import map in which no built-in module leads anywhere, and no file except the entry.
 * Without it, `import()` would return the originals of what deno-inside.js removes.
 */
function makeImportMap(entry: string): string {
  const entryUrl = pathToFileURL(entry).href;
  const imports: Record<string, string> = {'file:///': 'shut:/', [entryUrl]: entryUrl};
  for (const listed of [...builtinModules, ...UNLISTED_MODULES]) {
    const name = listed.replace('node:', '');
    imports[name] = 'shut:';
    imports[`node:${name}`] = 'shut:';
  }
  const text = JSON.stringify({imports});
  return `data:application/json;base64,${Buffer.from(text).toString('base64')}`;
}

function underDeno(script: Script, {executable, folder}: Wall): Program {
  const {heapMb, ...limits} = script.limits;
  const heapFlags = heapMb === undefined ? [] : [`--max-old-space-size=${heapMb}`];
  // Deno splits this list at commas. The relative paths have only names that the kit has chosen.
  const readable = script.mounts.map(({outside}) => path.relative(folder, outside) || '.');
  const entry = path.join(folder, DENO_ENTRY);
  return {
    executable: {outside: executable, inside: executable},
    arguments: [
      'run', ...FIXED_FLAGS, `--allow-read=${readable.join(',')}`,
      `--v8-flags=${[STACK_FLAG, ...heapFlags, ...script.v8Flags].join(',')}`,
      `--import-map=${makeImportMap(entry)}`,
      pathToFileURL(entry).href, script.file, ...script.arguments,
    ],
    variables: {
      // Web storage needs no permission. It fails if the folder for it is a plain file.
      DENO_DIR: entry,
      DENO_NO_PACKAGE_JSON: '1',
      DENO_NO_UPDATE_CHECK: '1',
      NO_COLOR: '1',
    },
    workingFolder: folder,
    isAlone: true,
    mounts: script.mounts,
    limits,
  };
}
