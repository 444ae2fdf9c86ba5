/**
 * The command line of bubblewrap, for the version that is installed.
 *
 * A version is asked once what it knows. What an older one lacks is shut in another way, so that
 * the tier promises the same:
 * - without --size (before 0.7) nothing can be written to /tmp, which could fill the memory. Only
 *   lab 12's programs get their folders all the same, which count as their memory;
 * - without --disable-userns (before 0.8) it runs in a user namespace that allows only one more;
 * - without --clearenv (before 0.5) it is started with nothing in its environment.
 * Read next: confinement.ts.
 */
import {spawnSync} from 'node:child_process';
import type {Program, Surroundings} from './confinement';
import {findTool} from './tools';

/** No submission needs more than a little, and the kit's own programs nothing. */
const TMP_BYTES = 4 * 1024 * 1024;
const DEVICES = ['/dev/null', '/dev/zero', '/dev/random', '/dev/urandom'];

/**
 * No /proc, whose lists of mounts would tell the folders of the machine, but for the one link that
 * the type checker asks for. Only the programs of lab 12 get a few devices.
 *
 * @param file bubblewrap itself; the command that it is to run comes behind what is returned.
 * @param seen the executable, and all that is to be there, itself included.
 */
export function bubblewrap(
  file: string,
  {executable, mounts, surroundings, variables}: Omit<Program, 'arguments' | 'limits'>,
): readonly string[] {
  const options = optionsOf(file);
  const has = (option: string): boolean => options?.has(option) ?? true;
  const tmpBytes = surroundings === undefined ? TMP_BYTES : surroundings.scratchMb * 1024 * 1024;
  const binds = mounts.flatMap(({outside, inside, isWritable}) =>
    [isWritable === true ? '--bind' : '--ro-bind', outside, inside]);
  const scratch = ['/tmp', surroundings?.folder?.inside ?? []].flat().flatMap(folder => {
    if (has('--size')) return ['--size', String(tmpBytes), '--tmpfs', folder];
    return [surroundings === undefined ? '--dir' : '--tmpfs', folder];
  });
  return [
    ...has('--disable-userns') ? [] : oneMoreNamespace(),
    ...has('--clearenv') ? [] : [findTool('env'), '-i'],
    file, '--unshare-all', '--unshare-user', ...['--disable-userns', '--clearenv'].filter(has),
    '--as-pid-1', '--die-with-parent', '--new-session', '--uid', '1000', '--gid', '1000',
    '--hostname', 'localhost', ...scratch, ...binds,
    '--symlink', surroundings?.self ?? executable.inside, '/proc/self/exe',
    ...surroundings === undefined ? [] : optionsAround(surroundings),
    ...Object.entries({...variables, ...surroundings?.variables})
      .flatMap(([name, value]) => ['--setenv', name, value]),
    '--remount-ro', '/', '--chdir', surroundings?.folder?.inside ?? '/tmp', '--',
  ];
}

function optionsAround({hidden}: Surroundings): readonly string[] {
  return [
    ...DEVICES.flatMap(device => ['--dev-bind', device, device]),
    ...hidden.flatMap(folder => ['--tmpfs', folder, '--remount-ro', folder]),
  ];
}

/** Runs a command where one user namespace can be made, bubblewrap's own, and none inside it. */
function oneMoreNamespace(): readonly string[] {
  return [
    findTool('unshare'), '--user', '--map-current-user', '--keep-caps', findTool('sh'), '-c',
    'echo 1 > /proc/sys/user/max_user_namespaces && exec "$@"', 'sh',
    findTool('setpriv'), '--inh-caps=-all', '--ambient-caps=-all',
  ];
}

const known = new Map<string, ReadonlySet<string>>();

/** Undefined if it cannot be asked. Then it cannot run either, and the probe finds out why. */
function optionsOf(file: string): ReadonlySet<string> | undefined {
  let options = known.get(file);
  if (options === undefined) {
    const {stdout, status} = spawnSync(file, ['--help'], {encoding: 'utf8', env: {}, cwd: '/'});
    if (status !== 0) return undefined;
    known.set(file, options = new Set(stdout.match(/(?<=^\s+)--[\w-]+/gm)));
  }
  return options;
}
