/** Why there is no better sandbox is told from what was seen, with what helps. */
import {expect} from 'chai';
import {sandboxLines} from '../../../../harness/gradebook/grading/sandbox-tier';
import {obstacleIn} from '../../../../harness/grade/sandbox/obstacles';
import type {Machine, Trouble} from '../../../../harness/grade/sandbox/obstacles';

/** A machine with these tools and files. */
function machine(
  tools: readonly string[] = [], files: Readonly<Record<string, string>> = {}, platform = 'linux',
): Machine {
  return {platform, hasTool: name => tools.includes(name), read: file => files[file]};
}

/** As setpriv, Node and bubblewrap say it. */
const NO_BWRAP = 'setpriv: failed to execute bwrap: No such file or directory\n';
const NO_SETPRIV = 'prlimit: failed to execute /usr/bin/setpriv: No such file or directory\n';
const NO_PRLIMIT = 'no process can be started: spawn prlimit ENOENT';
const REFUSED = 'bwrap: No permissions to create new namespace, likely because the kernel does ' +
  'not allow non-privileged user namespaces.\n';
const NO_RIGHTS = 'bwrap: setting up uid map: Permission denied\n';
const NO_NETWORK = 'bwrap: loopback: Failed RTM_NEWADDR: Operation not permitted\n';
const NO_MOUNT = 'bwrap: Failed to make / slave: Permission denied';
const UNKNOWN = 'a line before\nbwrap: Can\'t find source path /x: No such file or directory\n';

interface Row {
  readonly seen: Partial<Trouble>;
  readonly on?: Machine;
  readonly said: string;
}

const ROWS: readonly Row[] = [
  {seen: {complaint: NO_BWRAP}, on: machine(['apt-get']),
    said: 'bubblewrap is not installed: apt install bubblewrap'},
  {seen: {complaint: NO_BWRAP}, on: machine(['dnf', 'yum']),
    said: 'bubblewrap is not installed: dnf install bubblewrap'},
  {seen: {complaint: NO_SETPRIV}, on: machine(['apk']),
    said: 'setpriv is not installed: apk add util-linux'},
  {seen: {complaint: NO_PRLIMIT}, said: 'prlimit is not installed: install util-linux'},
  {seen: {complaint: NO_PRLIMIT}, on: machine([], {}, 'darwin'),
    said: 'tiers 1 to 3 need Linux'},
  {seen: {complaint: REFUSED}, said: 'user namespaces are forbidden here'},
  {seen: {complaint: REFUSED}, on: machine([], {'/proc/sys/kernel/unprivileged_userns_clone': '0'}),
    said: 'user namespaces are forbidden here: sysctl -w kernel.unprivileged_userns_clone=1'},
  {seen: {complaint: NO_RIGHTS},
    on: machine([], {'/proc/sys/kernel/apparmor_restrict_unprivileged_userns': '1'}),
    said: 'user namespaces are forbidden here: ' +
      'sysctl -w kernel.apparmor_restrict_unprivileged_userns=0'},
  {seen: {complaint: NO_NETWORK}, on: machine([], {'/.dockerenv': ''}),
    said: 'user namespaces are forbidden in this container: start it with --privileged'},
  {seen: {complaint: REFUSED},
    on: machine([], {'/.dockerenv': '', '/proc/sys/user/max_user_namespaces': '0'}),
    said: 'user namespaces are forbidden in this container: start it with --privileged. ' +
      'Its host may also need: sysctl -w user.max_user_namespaces=10000'},
  {seen: {complaint: NO_MOUNT}, on: {...machine(), isKubernetesPod: true},
    said: `this container forbids a step of the sandbox (${NO_MOUNT}): ` +
      'set "privileged: true" in its securityContext'},
  {seen: {complaint: UNKNOWN},
    said: 'a program did not start: bwrap: Can\'t find source path /x: No such file or directory'},
  {seen: {}, said: 'a program that was shut in did not answer'},
  {seen: {open: ['connects', 'fills']},
    said: 'a program that was shut in could reach the network and use more memory than it may'},
];

describe('why there is no better sandbox', () => {
  for (const {seen, on, said} of ROWS) {
    it(`is told: ${said}`, () => {
      expect(obstacleIn({complaint: '', open: [], ...seen}, on ?? machine())).to.equal(said);
    });
  }
});

describe('the first lines of a run', () => {
  it('are one where code is shut in', () => {
    expect(sandboxLines({tier: 1, name: 'own user', isSecure: true}))
      .to.deep.equal(['Sandbox: tier 1, own user. Secure.']);
  });

  it('say so if it is not', () => {
    expect(sandboxLines({tier: 4, name: 'a process', isSecure: false}))
      .to.deep.equal(['Sandbox: tier 4, a process. Not secure.']);
  });
});
