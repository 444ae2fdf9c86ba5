/**
 * The line that says whether every confirmed write is still safe.
 *
 * Promises: a finding of an earlier moment says so, because the picture may no longer show it.
 * Read next: tutor/play/safety.ts, which asks the checks.
 */
import {stateAt} from '../../../feedback/picture/frame';
import {timeText} from '../../../feedback/picture/shapes';
import type {Cursor, Timeline} from '../../../feedback/picture/timeline';
import type {Safety} from '../../play/safety';
import type {Commentary} from '../commentary/commentator';

/** The checks write an entry as index/term, which a visitor reads as a fraction. */
const ENTRY = /\b(\d+)\/(\d+)\b/g;

export interface SafetyLine {
  readonly look: 'waiting' | 'safe' | 'endangered' | 'damaged';
  readonly verdict: string;
  readonly reason: string;
  /** The picture marks these servers, at the moment of the finding. */
  readonly servers?: readonly string[];
  /** The finding was made at this earlier time. */
  readonly foundAtMs?: number;
}

interface Findings {
  readonly timeline: Timeline;
  readonly cursor: Cursor;
  readonly isLive: boolean;
  readonly rulesOff: readonly string[];
  readonly safety: Safety;
  readonly commentary: Commentary;
  /** Only a live run has the times of its findings. */
  readonly alarmsMs?: readonly number[];
}

export function describeSafety(findings: Findings): SafetyLine {
  const {confirmedWrites, brokenRule, harm, hasLostWrite} = findings.safety;
  if (harm.length > 0) {
    const verdict = hasLostWrite ? '✕ Data is lost.' : '✕ Writes are not safe.';
    return dated({look: 'damaged', verdict, reason: `${harm.at(-1)}.`}, findings);
  }
  if (brokenRule !== undefined) {
    const reason = explainDanger(brokenRule, findings);
    return dated({look: 'endangered', verdict: '! Writes are in danger.', reason}, findings);
  }
  const reason = findings.isLive ? explainWaiting(findings) : '';
  if (confirmedWrites === 0) {
    return {look: 'waiting', verdict: 'No write is confirmed yet.', reason};
  }
  // Without one of its rules, Raft promises nothing about the future.
  const verdict = findings.rulesOff.length === 0
    ? '✓ Every confirmed write is safe.' : '✓ No confirmed write is lost so far.';
  return {look: 'safe', verdict, reason};
}

function dated(line: SafetyLine, {cursor, alarmsMs = []}: Findings): SafetyLine {
  if (alarmsMs.length === 0) return line;
  const foundAtMs = Math.max(...alarmsMs);
  if (cursor.atMs < foundAtMs + 1) return {...line, servers: line.reason.match(/\bS\d\b/g) ?? []};
  return {...line, foundAtMs, reason: `Earlier, at ${timeText(foundAtMs)}: ${line.reason}`};
}

/** A check's claim is written for students. The commentator says it more plainly. */
function explainDanger(claim: string, {commentary, alarmsMs = [], cursor}: Findings): string {
  const brokenAtMs = alarmsMs[0] ?? cursor.atMs;
  const breach = commentary.breaches.findLast(({atMs}) => atMs <= brokenAtMs);
  return breach?.text ?? claim.replace(ENTRY, spellOutEntry);
}

function spellOutEntry(_entry: string, index: string, term: string): string {
  return index === '0' ? 'no entry' : `entry ${index} of term ${term}`;
}

function explainWaiting({timeline, cursor, rulesOff}: Findings): string {
  // Each of these reasons rests on that rule.
  if (rulesOff.includes('majority')) return '';
  const states = timeline.boxes.map(box => stateAt(box, cursor.event));
  const running = states.filter(state => state.look !== 'down');
  if (2 * running.length <= states.length) return 'New writes must wait until a majority is up.';
  const leaders = states.filter(state => state.look === 'leading');
  const newestTerm = Math.max(...leaders.map(leader => leader.term!));
  const replaced = leaders.find(leader => leader.term! < newestTerm);
  if (replaced !== undefined) {
    return `The leader of term ${replaced.term} can no longer commit a new write.`;
  }
  for (const leader of leaders) {
    const last = timeline.entries[leader.lastEntry];
    if (last === undefined || last.index <= leader.commitIndex) continue;
    if (rulesOff.includes('current-term')) return 'This leader counts copies of older entries too.';
    if (last.term !== leader.term) return 'The leader does not count copies of older entries.';
    return 'The leader waits for a majority to store an entry of its own term.';
  }
  return '';
}
