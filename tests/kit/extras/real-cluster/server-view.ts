/**
 * What a cluster's command knows of a server, for tests: `S2` follows `S1` in term 3 and is well.
 */
import type {ServerView} from '../../../../harness/extras/real-cluster/cluster';
import type {StatusNow} from '../../../../harness/extras/real-cluster/server-status';

export const T0_MS = Date.UTC(2026, 11, 18, 12);

export function serverView(
  n: number, {status, ...more}: Partial<Omit<ServerView, 'status'>> &
    {readonly status?: Partial<StatusNow> | undefined} = {status: {}},
): ServerView {
  const whole: StatusNow = {
    role: 'follower', currentTerm: 3, leaderId: 'S1', commitIndex: 40, logFrom: 12, logTo: 41,
    matchIndex: {}, ...status,
  };
  return {
    id: `S${n}`, address: {host: '127.0.0.1', port: 7000 + n, serverPort: 17_000 + n},
    pid: 100 + n, isUp: true, willRestart: false, reportedAtMs: T0_MS, writes: 0,
    status: whole, ...more,
  };
}

export function leading(n: number, status: Partial<StatusNow> = {}): ServerView {
  return serverView(n, {status: {role: 'leader', leaderId: `S${n}`, ...status}});
}

/** Its process has gone. */
export function down(n: number): ServerView {
  return {...serverView(n), pid: null, isUp: false, status: undefined, writes: 0};
}

/** Its process runs, and has not reported anything. */
export function starting(n: number): ServerView {
  return {...serverView(n), isUp: false, status: undefined};
}
