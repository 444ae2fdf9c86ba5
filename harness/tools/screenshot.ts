/**
 * `flotilla screenshot`: makes the README's moving picture from two real runs of the warm-up.
 *
 * Promises: the result is one SVG that only CSS animates, so it plays as an image. With reduced
 * motion it shows the failure.
 * Read next: picture/ring.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {InProcessHost} from '../host/in-process-host';
import {root} from '../host/register.js';
import {readKitFile} from '../parts/kit-files';
import {failedTimeline} from '../picture/failed-timeline';
import {drawRing} from '../picture/ring';
import {element, textLine} from '../picture/shapes';
import {cursorAtTime} from '../picture/timeline';
import {TimelineRecorder} from '../picture/timeline-recorder';
import {DAY_COLOURS, VIEW_STYLE} from '../picture/view-style';
import {warmUp} from '../scenario/labs';
import {registry} from '../scenario/registry';
import {runSeed} from '../scenario/run';
import {findSubject} from '../scenario/subject';
import {WrongUse} from '../system/wrong-use';

const FILE = 'warm-up/vote.ts';
const FRAMES_PER_SECOND = 20;
/** Each half shows the code, then the run, and then the verdict. */
const FRAMES = {code: 30, run: 80, all: 170};
const STYLE = `${DAY_COLOURS}${VIEW_STYLE}
svg svg { overflow: visible; }
svg text.code { font-family: ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace; }
svg .good { fill: #1f7a48; font-weight: 700; }
@media (prefers-reduced-motion: reduce) { g { animation: none !important; } }`;

/** A frame is a list of SVG elements. */
type Frame = readonly string[];

export async function screenshotCommand(
  options: {readonly out?: string; readonly browser: string},
): Promise<void> {
  const {out = path.join(root, 'docs/demo.svg')} = options;
  if (!/\.(svg|png)$/.test(out) || !fs.existsSync(path.dirname(out))) {
    throw new WrongUse(`--out takes an .svg or .png file in a folder that exists, not "${out}"`);
  }
  const demo = await drawDemo();
  fs.writeFileSync(out, out.endsWith('.png') ? await takeStill(demo, options.browser) : demo);
  process.stdout.write(`Wrote ${out}\n`);
}

async function takeStill(svg: string, executablePath: string): Promise<Buffer> {
  if (!fs.existsSync(executablePath)) {
    throw new WrongUse(`there is no browser at ${executablePath}: name one with --browser`);
  }
  if (!fs.existsSync(path.join(root, 'node_modules/playwright-core'))) {
    throw new WrongUse('this needs playwright-core, which `npm ci` installs in a clone of the kit');
  }
  const {chromium} = require('playwright-core') as typeof import('playwright-core');
  const browser = await chromium.launch({executablePath});
  try {
    const page = await browser.newPage({reducedMotion: 'reduce'});
    await page.setContent(svg);
    return await page.locator('body > svg').screenshot();
  } finally {
    await browser.close();
  }
}

export async function drawDemo(): Promise<string> {
  const frames = [
    ...await filmSubject('skeleton', '1. This election has a bug. Watch the test find it.'),
    ...await filmSubject('reference', '2. Add one check, and replay the same run.'),
  ];
  return `<svg xmlns="http://www.w3.org/2000/svg" width="800" height="380" viewBox="0 0 800 380">
<style>${STYLE}</style><rect x="1" y="1" width="798" height="378" rx="12" fill="#fff" class="link"/>
<path d="M16 64h444v166H16zM16 242h444v122H16z" class="empty"/>
${animate(frames).join('\n')}</svg>\n`;
}

async function filmSubject(name: string, title: string): Promise<readonly Frame[]> {
  const host = new InProcessHost();
  const test = registry.find(warmUp, 'two-leaders');
  const {outcome, trace} =
    await runSeed(test, {subject: findSubject(name), host, seed: 1, wholeTrace: true});
  await host.close();
  const {failure} = outcome;
  const recorded = failure ? failedTimeline(failure, trace) : new TimelineRecorder(trace).record();
  const timeline = {...recorded, boxes: recorded.boxes.map(box => ({...box, timers: []}))};
  const wonMs = timeline.spans.findLast(span => span.look === 'leading')!.fromMs;
  const {claim, facts = []} = failure?.parts ?? {};
  const verdict = [
    claim === undefined ? line(`✓ ${test.title}`, 288, 'good') : line(`✗ ${claim}`, 288, 'was'),
    ...facts.map((fact, n) => line(`  ${fact.who} ${fact.what}`, 310 + 19 * n)),
  ].join('');
  const fixed = [
    textLine(title, {x: 18, y: 32, size: 23, look: 'name'}),
    textLine('? vote for me     ✓ yes', {x: 632, y: 362, size: 14, look: 'soft middle'}),
    ...drawCode(name),
    line('$ npm test -- warm-up', 261, 'soft'),
  ].join('');
  return Array.from({length: FRAMES.all}, (_, n) => {
    const share = Math.max(0, n - FRAMES.code) / FRAMES.run;
    const cursor = cursorAtTime(timeline, Math.min(1, share) * wonMs);
    const ring = String(drawRing(timeline, cursor, {width: 316, height: 296}))
      .replace(/<title>.*?<\/title>|<\/?svg[^>]*>| (id|data-\w+)="[^"]*"/g, '');
    const layers = ring.split(/(?=<g>)/)
      .map(layer => `<g transform="translate(474 56)">${layer}</g>`);
    return [fixed, ...layers, share < 1 ? '' : verdict];
  });
}

/** The function loses its types, and the lines that the skeleton lacks are marked. */
function drawCode(subject: string): readonly string[] {
  const [source] = /function onVoteForMe[^]*?\n\}/.exec(readKitFile(`${subject}/${FILE}`))!;
  const skeleton = readKitFile(`skeleton/${FILE}`);
  const rows = source.split('\n').flatMap(text => {
    const wrapped = text.replace(/: \w+/g, '').replace(' && ', ' &&\n      ').split('\n');
    return wrapped.map(part => ({part, isNew: !skeleton.includes(text)}));
  });
  return rows.map(({part, isNew}, n) => {
    const mark = element('rect', {x: 16, y: 75 + 24 * n, width: 444, height: 24, fill: '#c9edd6'});
    return `${isNew ? String(mark) : ''}${line(part, 87 + 24 * n)}`;
  });
}

function line(text: string, y: number, look = ''): string {
  return String(textLine(text, {x: 28, y, size: 15.5, look: `code ${look}`}));
}

/** Draws an element once for each stretch of frames in which it stays the same. */
function animate(frames: readonly Frame[]): readonly string[] {
  const percent = (frame: number): string => `${(100 * frame / frames.length).toFixed(2)}%`;
  const timing = `${frames.length / FRAMES_PER_SECOND}s step-end infinite`;
  return frames[0]!.flatMap((_, layer) => frames.flatMap((frame, from) => {
    if (frame[layer] === frames[from - 1]?.[layer]) return [];
    let to = from;
    while (frames[to]?.[layer] === frame[layer]) to++;
    const name = `f${from}-${to}`;
    const isInStill = from < FRAMES.all && FRAMES.all <= to;
    return [`<style>@keyframes ${name}{0%{opacity:0}${percent(from)}{opacity:1}${
      percent(to)},to{opacity:0}}</style><g opacity="${Number(isInStill)}" style="animation:${
      name} ${timing}">${frame[layer]}</g>`];
  }));
}
