/**
 * Films the README's picture: somebody switches a rule of the model off, and loses a write.
 *
 * Promises: the result is one SVG that only CSS animates, so it plays as an image. With reduced
 * motion it shows the last frame.
 * Read next: feedback/picture/ring.ts; tutor/play/live-run.ts.
 */
import {InProcessHost} from '../host/in-process-host';
import {drawGrid} from '../feedback/picture/grid';
import {drawRing} from '../feedback/picture/ring';
import {element, textLine} from '../feedback/picture/shapes';
import {cursorAtTime} from '../feedback/picture/timeline';
import type {Cursor, Stop, Timeline} from '../feedback/picture/timeline';
import {DAY_COLOURS, VIEW_STYLE} from '../feedback/picture/view-style';
import {readStory} from '../protocols';
import type {Markup} from '../feedback/report/markup';
import {timelineOfRun} from '../tutor/play/game-runs';
import {LiveRun} from '../tutor/play/live-run';
import type {Played} from '../tutor/play/live-run';
import {modelSubject} from '../tutor/play/model/model-subject';
import {MODEL_RULES} from '../tutor/play/model/rules';
import {safetyOf} from '../tutor/play/safety';
import type {Safety} from '../tutor/play/safety';

const RULE_OFF = 'up-to-date';
const STORY = `lab 5, 5 servers
  S1 stands for election
  run for 82 ms
  # Five servers elect a leader. One rule of Raft is switched off.
  crash S5
  submit x=1 to S1
  run for 42 ms
  # Crash S5, and write a value.
  start S5
  S5 stands for election
  run for 42 ms
  # Restart S5. It has missed the write, but wins an election.
  submit y=2 to S5
  run for 22 ms
  # The new leader overwrites a confirmed write.`;

const FRAMES_PER_SECOND = 20;
/** The picture stands still for this many frames after each caption's moves. */
const RESTING_FRAMES = 40;
const RIGHT_X = 420;
const STYLE = `${DAY_COLOURS}${VIEW_STYLE}
.progress { display: none; }
svg .good { fill: #1f7a48; font-weight: 700; }
svg .off { fill: var(--soft); text-decoration: line-through; }
@media (prefers-reduced-motion: reduce) { g { animation: none !important; } }`;
/** An image needs no tooltips, ids or frames of single views. */
const UNUSED_MARKUP = /<title>.*?<\/title>|<\/?svg[^>]*>| (id|data-\w+)="[^"]*"/g;

/** A frame is a list of layers, each of which is SVG. */
type Frame = readonly string[];

export async function drawDemo(): Promise<string> {
  const {played, stops} = await playStory();
  return `<svg xmlns="http://www.w3.org/2000/svg" width="800" height="400" viewBox="0 0 800 400">
<style>${STYLE}</style><rect x="1" y="1" width="798" height="398" rx="12" fill="#fff" class="link"/>
${drawSwitches()}
${animate(film(played, stops)).join('\n')}</svg>\n`;
}

async function playStory(): Promise<{played: Played; stops: readonly Stop[]}> {
  const story = readStory(STORY);
  const host = new InProcessHost();
  const run = await LiveRun.begin(story, {subject: modelSubject([RULE_OFF]), host});
  const stops: Stop[] = [];
  for (const [position, act] of story.acts.entries()) {
    const {moment} = await run.play(act);
    const remark = story.remarks?.[position];
    if (remark !== undefined) stops.push({atMs: moment.atMs, remark});
  }
  run.end();
  await host.close();
  return {played: run.now, stops};
}

/** Each virtual millisecond is one frame. */
function film(played: Played, stops: readonly Stop[]): readonly Frame[] {
  const recorded = timelineOfRun(played);
  const timeline = {...recorded, boxes: recorded.boxes.map(box => ({...box, timers: []}))};
  const frames: Frame[] = [];
  let atMs = 0;
  for (const stop of stops) {
    const sinceEvent = cursorAtTime(timeline, atMs).event;
    const caption = String(textLine(stop.remark, {x: 20, y: 30, size: 20, look: 'name'}));
    for (; atMs <= stop.atMs; atMs++) {
      const views = drawViews(timeline, {...cursorAtTime(timeline, atMs), sinceEvent});
      frames.push([caption, ...views, drawSafety(safetyOf(played, atMs))]);
    }
    const rest = stop === stops.at(-1) ? 3 * RESTING_FRAMES : RESTING_FRAMES;
    frames.push(...Array<Frame>(rest).fill(frames.at(-1)!));
  }
  return frames;
}

/** The ring's links, servers and messages are separate layers, since mostly the messages move. */
function drawViews(timeline: Timeline, cursor: Cursor): Frame {
  const strip = (view: Markup): string => String(view).replace(UNUSED_MARKUP, '');
  const ring = strip(drawRing(timeline, cursor, {width: 385, height: 335}));
  const grid = strip(drawGrid(timeline, cursor, {width: 365, height: 195}));
  return [
    ...ring.split(/(?=<g>)/).map(layer => `<g transform="translate(14 56)">${layer}</g>`),
    `<g transform="translate(${RIGHT_X} 62)">${grid}</g>`,
  ];
}

function drawSafety({confirmedWrites, hasLostWrite, brokenRule}: Safety): string {
  const draw = (text: string, look: string): string =>
    String(textLine(text, {x: RIGHT_X, y: 274, size: 17, look}));
  if (hasLostWrite) return draw('✕ A confirmed write is lost.', 'was');
  if (brokenRule !== undefined) return draw('! Writes are in danger.', 'was');
  if (confirmedWrites > 0) return draw('✓ The confirmed write is safe.', 'good');
  return draw('No write is confirmed yet.', 'soft');
}

function drawSwitches(): string {
  return MODEL_RULES.slice(0, 3).flatMap(({name, label}, row) => {
    const isOff = name === RULE_OFF;
    const y = 314 + 29 * row;
    const fill = isOff ? '#b9bfce' : '#5a41b8';
    return [
      element('rect', {x: RIGHT_X, y: y - 10, width: 34, height: 20, rx: 10, fill}),
      element('circle', {cx: RIGHT_X + (isOff ? 10 : 24), cy: y, r: 7, fill: '#fff'}),
      textLine(label, {x: RIGHT_X + 46, y, size: 15, look: isOff ? 'off' : ''}),
    ];
  }).join('');
}

/** Draws a layer once for each stretch of frames in which it stays the same. */
function animate(frames: readonly Frame[]): readonly string[] {
  const percent = (frame: number): string => `${(100 * frame / frames.length).toFixed(2)}%`;
  const timing = `${frames.length / FRAMES_PER_SECOND}s step-end infinite`;
  return frames[0]!.flatMap((_, layer) => frames.flatMap((frame, from) => {
    if (frame[layer] === frames[from - 1]?.[layer]) return [];
    let to = from;
    while (frames[to]?.[layer] === frame[layer]) to++;
    const name = `f${from}-${to}`;
    const steps = `0%{opacity:0}${percent(from)}{opacity:1}${percent(to)},to{opacity:0}`;
    const isInStill = to === frames.length;
    return `<style>@keyframes ${name}{${steps}}</style>` +
      `<g opacity="${Number(isInStill)}" style="animation:${name} ${timing}">${frame[layer]}</g>`;
  }));
}
