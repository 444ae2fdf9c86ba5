/** The labels of the strip of time. */
import {expect} from 'chai';
import {textWidth} from '../../../../harness/feedback/picture/shapes';
import {drawStrip, stripHeight} from '../../../../harness/feedback/picture/strip';
import {cursorAtTime} from '../../../../harness/feedback/picture/timeline';
import type {Timeline} from '../../../../harness/feedback/picture/timeline';
import {allRecordings, readRecording} from '../../../../harness/tutor/play/recordings';

const LABEL = /<text x="([\d.]+)" y="[\d.]+" font-size="([\d.]+)">([^<]+)/g;

interface Label {
  readonly text: string;
  readonly left: number;
  readonly right: number;
}

describe('the strip of time', () => {
  it('draws no label over another, in any lecture at any width', () => {
    for (const {name, runs} of allRecordings()) {
      for (let width = 300; width <= 1900; width += 100) {
        const lanes = runs.flatMap(run => labelsByLane(run.timeline, width));
        expect(lanes.flatMap(overlappingLabels), `${name}, ${width} px`).to.deep.equal([]);
      }
    }
  });

  it('labels both a cut and the spans under it, where there is room', () => {
    const {timeline} = readRecording('half-failed-switch').runs[0]!;
    const texts = labelsByLane(timeline, 1300).flat().map(label => label.text);
    expect(texts).to.include.members(['cut off from S1', 'leads term 1', 'leads term 3']);
  });
});

function labelsByLane(timeline: Timeline, width: number): readonly (readonly Label[])[] {
  const size = {width, height: stripHeight(timeline)};
  const lanes = String(drawStrip(timeline, cursorAtTime(timeline, 0), size)).split('class="rail"');
  return lanes.map(lane => Array.from(lane.matchAll(LABEL), ([, x, fontSize, text = '']) =>
    ({text, left: Number(x), right: Number(x) + textWidth(text, Number(fontSize))})));
}

function overlappingLabels(lane: readonly Label[]): readonly Label[] {
  const sorted = lane.toSorted((a, b) => a.left - b.left);
  return sorted.filter((label, n) => label.left < (sorted[n - 1]?.right ?? 0));
}
