/**
 * The panel beside a student's own servers. It says whose timers run, and what is still weak.
 *
 * It takes the place of the challenges, and also offers the report of a failure.
 * Read next: front-page.ts; ../../engine/live-report.ts.
 */
import {stateAt} from '../../../../feedback/picture/frame';
import {cursorAtTime} from '../../../../feedback/picture/timeline';
import type {WriteWait} from '../../../../tutor/player/commentary/write-timer';
import type {UnitRecord} from '../../../../feedback/progress/records';
import {standingOf} from '../../../../feedback/progress/standing';
import {WEAKNESSES_PAGE} from '../../../../feedback/progress/ways';
import {legibleText} from '../../../../feedback/report/markup';
import type {LiveFrame, TimerOwner} from '../../../../tutor/player/live-commands';
import {button, byId, makeTag, paragraph, showDialog} from '../../../../tutor/player/page/elements';
import type {Child} from '../../../../tutor/player/page/elements';
import {loadPiece} from '../pieces';
import {RECORD, SiteStorage, tryStorage} from '../site-storage';

const TIMING_UNIT = '6';
const HEARTBEATS_STEP = 3;
const SENDING_STEP_LINK = 'labs.html#lab-6/4';
const WEAKNESSES_LINK = `labs.html#${WEAKNESSES_PAGE}`;

export class OwnCodePanel {
  /** They are the student's once lab 6's step 3 has passed, even if an edit breaks it again. */
  bestTimers: TimerOwner = 'kit';
  private readonly root = makeTag('div', {id: 'own-panel'});
  private readonly waitLine = paragraph();
  private readonly waitAdvice = paragraph(
    makeTag('a', {href: SENDING_STEP_LINK}, 'Step 4 of lab 6'), ' is about sending at once.');
  private readonly logLine = paragraph();
  private shownKey = '';
  private report: string | undefined;

  constructor(private readonly startOver: (timers: TimerOwner) => Promise<void>) {
    byId('extras').before(this.root);
    byId('report').onclick = () => this.showReport();
  }

  async readProgress(): Promise<void> {
    const record = new SiteStorage().read<UnitRecord>(RECORD + TIMING_UNIT);
    if (record === undefined) return;
    const {units} = await loadPiece('start');
    const unit = units.find(({id}) => id === TIMING_UNIT);
    // A damaged record counts as none.
    const standing = unit && tryStorage(() => standingOf(unit, record, {}, 'short'));
    this.bestTimers = standing?.passedSteps.includes(HEARTBEATS_STEP) ? 'own' : 'kit';
  }

  /** @param frame undefined unless the student's servers are shown. */
  show(frame: LiveFrame | undefined): void {
    this.report = frame?.report;
    byId('report').hidden = this.report === undefined;
    byId('rules').classList.toggle('own-code', frame !== undefined);
    if (frame === undefined) return;
    this.waitLine.textContent = describeWait(frame.commentary.wait);
    this.waitAdvice.hidden = (frame.commentary.wait?.waitedMs ?? 0) === 0;
    this.logLine.textContent = describeLogs(frame);
    const key = `${frame.timers} ${this.bestTimers}`;
    if (key === this.shownKey) return;
    this.shownKey = key;
    const heading = makeTag('h2', {}, makeTag('b', {}, 'Your Raft'), 'Your code is running.');
    const sections = frame.timers === 'own' ? this.describeOwnTimers() : this.describeKitTimers();
    this.root.replaceChildren(heading, ...sections);
  }

  private describeKitTimers(): readonly HTMLElement[] {
    const offer = this.bestTimers === 'own'
      ? button('Start over with your own timers', () => this.startOver('own'), 'link')
      : 'Once step 3 of lab 6 passes, your own timing.ts takes over.';
    const fact = paragraph('The kit decides when a server times out, and when a leader sends.');
    return [section('The timers are the kit’s', fact, paragraph(offer)), thingsToTry()];
  }

  private describeOwnTimers(): readonly HTMLElement[] {
    const fact = 'Your timing.ts decides when a server times out, and when a leader sends. ';
    const offer = button('Use the kit’s timers', () => this.startOver('kit'), 'link');
    const page = makeTag('a', {href: WEAKNESSES_LINK}, 'See what is left to build');
    return [
      section('The timers are yours', paragraph(fact, offer)),
      thingsToTry(),
      section('Does a write wait?', this.waitLine, this.waitAdvice),
      section('The log only grows', this.logLine, paragraph(page)),
    ];
  }

  private showReport(): void {
    const block = makeTag('pre', {tabIndex: 0}, legibleText(this.report ?? ''));
    showDialog('What went wrong', block);
  }
}

function thingsToTry(): HTMLElement {
  return section('Try to break it', paragraph('Write a value (W), and crash the leader (C). ' +
    'Split the cluster (S), write on both sides, and repair it (R).'));
}

function section(title: string, ...children: readonly Child[]): HTMLElement {
  return makeTag('div', {}, makeTag('h3', {}, title), ...children);
}

function describeWait(wait: WriteWait | undefined): string {
  if (wait === undefined) return 'No leader has sent a write yet.';
  const {write, waitedMs, isForTimer} = wait;
  if (waitedMs === 0) return `Your leader sent ${write} at once.`;
  if (isForTimer) return `${write} waited ${waitedMs} ms, until your leader’s timer fired.`;
  return `${write} waited ${waitedMs} ms before your leader sent it.`;
}

function describeLogs({timeline, atMs}: LiveFrame): string {
  const {event} = cursorAtTime(timeline, atMs);
  const lengths = timeline.boxes
    .map(box => timeline.entries[stateAt(box, event).lastEntry]?.index ?? 0);
  const longest = Math.max(0, ...lengths);
  return `The longest log has ${longest} ${longest === 1 ? 'entry' : 'entries'}. These servers ` +
    'take no snapshots, so an entry stays even after its key is overwritten.';
}
