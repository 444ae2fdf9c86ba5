/**
 * Says why a tier of the sandbox cannot be had here, and what would help.
 *
 * Promises: each sentence comes from what was seen: a tool that is not there, what a program said
 * that did not start, a setting of the system, or what a submission could still do.
 * Read next: probe.ts, which looks; sandbox.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Deed} from './probe';
import {findTool} from './tools';

/** What this module asks a machine. */
export interface Machine {
  readonly platform: string;
  readonly isKubernetesPod?: boolean;
  hasTool(name: string): boolean;
  /** The text of a file; undefined if there is none. */
  read(file: string): string | undefined;
}

export const thisMachine: Machine = {
  platform: process.platform,
  isKubernetesPod: process.env['KUBERNETES_SERVICE_HOST'] !== undefined,
  hasTool: name => path.isAbsolute(findTool(name)),
  read: file => {
    try {
      return fs.readFileSync(file, 'utf8').trim();
    } catch {
      return undefined;
    }
  },
};

/** How packages are installed, by the tool that does it. */
const INSTALLERS = {
  'apt-get': 'apt install', dnf: 'dnf install', yum: 'yum install', zypper: 'zypper install',
  pacman: 'pacman -S', apk: 'apk add',
} as const;

/** How a program complains of another that is not there: 'setpriv: failed to execute bwrap: …'. */
const NOT_THERE = /(?:failed to execute|spawn) (?:\S*\/)?([\w-]+)\b.*(?:No such file|ENOENT)/;

/** Settings that forbid user namespaces, and their values that do. */
const SWITCHES = [
  {name: 'kernel.apparmor_restrict_unprivileged_userns', forbids: '1', allows: '0'},
  {name: 'kernel.unprivileged_userns_clone', forbids: '0', allows: '1'},
  {name: 'user.max_user_namespaces', forbids: '0', allows: '10000'},
] as const;

/** How bubblewrap and unshare complain when they get no namespace, or one without its rights. */
const NO_NAMESPACE = /new namespace|uid.?map|RTM_NEW|unshare failed/;

/** A container may allow namespaces, and still forbid a mount or a change of user. */
const NOT_PERMITTED = /^(?:bwrap|setpriv|unshare): .*(?:not permitted|Permission denied)/m;

/** Files that container engines leave in what they run. */
const CONTAINER_MARKS = ['/.dockerenv', '/run/.containerenv'];

const COULD: Readonly<Record<Deed, string>> = {
  reads: 'read a file that was not for it', writes: 'change what it runs from',
  connects: 'reach the network', signals: 'send signals to the grader',
  fills: 'use more memory than it may',
  imports: 'import a file that was not for it', spawns: 'start a process',
  stores: 'leave data for a later process', inspects: 'open the inspector',
};

export interface Trouble {
  /** What was written to stderr. */
  readonly complaint: string;
  /** What the program could do and should not; empty if it did not run. */
  readonly open: readonly Deed[];
}

export function obstacleIn({complaint, open}: Trouble, machine = thisMachine): string {
  if (machine.platform !== 'linux') {
    return 'tiers 1 to 3 need Linux';
  }
  if (open.length > 0) {
    return `a program that was shut in could ${open.map(deed => COULD[deed]).join(' and ')}`;
  }
  const [, tool] = NOT_THERE.exec(complaint) ?? [];
  if (tool !== undefined) return notInstalled(tool, machine);
  if (NO_NAMESPACE.test(complaint)) return noNamespaces(machine);
  const last = complaint.trim().split('\n').at(-1) ?? '';
  if (last === '') return 'a program that was shut in did not answer';
  const advice = adviseOnPrivileges(machine);
  if (advice !== undefined && NOT_PERMITTED.test(complaint)) {
    return `this container forbids a step of the sandbox (${last}): ${advice}`;
  }
  return `a program did not start: ${last}`;
}

export const NO_DENO = 'Deno is not installed: run "npm ci --include=optional". ' +
  'It exists for macOS, Windows, and Linux with glibc';

export function obstacleOfDeno({complaint, open}: Trouble): string {
  if (open.length > 0) {
    return `a program under Deno could ${open.map(deed => COULD[deed]).join(' and ')}`;
  }
  const [firstLine = ''] = complaint.trim().split(/\r?\n/);
  return firstLine === '' ? 'Deno did not answer' : `Deno did not start: ${firstLine}`;
}

function notInstalled(tool: string, machine: Machine): string {
  const [name, inPackage] = tool === 'bwrap' ? ['bubblewrap', 'bubblewrap'] : [tool, 'util-linux'];
  const installer = Object.entries(INSTALLERS).find(([manager]) => machine.hasTool(manager))?.[1];
  return `${name} is not installed: ${installer ?? 'install'} ${inPackage}`;
}

function noNamespaces(machine: Machine): string {
  const off = SWITCHES.find(({name, forbids}) =>
    machine.read(`/proc/sys/${name.replace('.', '/')}`) === forbids);
  const advice = adviseOnPrivileges(machine);
  const setting = off && `sysctl -w ${off.name}=${off.allows}`;
  if (advice !== undefined) {
    const onHost = setting === undefined ? '' : `. Its host may also need: ${setting}`;
    return `user namespaces are forbidden in this container: ${advice}${onHost}`;
  }
  if (setting === undefined) return 'user namespaces are forbidden here';
  return `user namespaces are forbidden here: ${setting}`;
}

/** Returns undefined outside a container. */
function adviseOnPrivileges(machine: Machine): string | undefined {
  if (machine.isKubernetesPod === true) return 'set "privileged: true" in its securityContext';
  const isContainer = CONTAINER_MARKS.some(file => machine.read(file) !== undefined);
  return isContainer ? 'start it with --privileged' : undefined;
}
