/**
 * Keeps the spans of a growing run few, by joining those that the strip could hardly tell apart.
 *
 * Promises: an open span is never joined. Spans with a gap between them stay apart in a short run.
 * Read next: feedback/picture/span-recorder.ts; feedback/picture/strip.ts.
 */
import type {Span} from '../../../feedback/picture/timeline';

const SPANS_MAX = 200;
/** A server that is cut off stands for election for ever. Its earlier terms become one span. */
const TOUCHING_MS = 1;
const JOINED_TEXTS: Partial<Record<Span['look'], string>> = {
  leading: 'leads several terms',
  rising: 'candidate in several terms',
  cut: 'cut off several times',
};

export class SpanSummary {
  private spans: readonly Span[] = [];
  private takenCount = 0;

  /** @param all the recorder's list, which only grows. */
  update(all: readonly Span[]): readonly Span[] {
    if (this.takenCount === all.length) return this.spans;
    this.spans = joinNeighbours([...this.spans, ...all.slice(this.takenCount)], TOUCHING_MS);
    this.takenCount = all.length;
    const lastMs = all.at(-1)?.fromMs ?? 0;
    for (let gapMs = 2; this.spans.length > SPANS_MAX && gapMs <= lastMs; gapMs *= 2) {
      this.spans = joinNeighbours(this.spans, gapMs);
    }
    return this.spans;
  }
}

function joinNeighbours(spans: readonly Span[], gapMs: number): readonly Span[] {
  const joined: Span[] = [];
  const positionsByLane = new Map<string, number>();
  for (const span of spans) {
    const lane = `${span.box} ${span.look}`;
    const position = positionsByLane.get(lane) ?? -1;
    const before = joined[position];
    const isNear = before?.toMs !== undefined && span.fromMs - before.toMs < gapMs;
    if (isNear && span.toMs !== undefined) {
      const text = JOINED_TEXTS[span.look] ?? span.text;
      joined[position] = {...span, text, fromMs: before.fromMs};
    } else {
      positionsByLane.set(lane, joined.length);
      joined.push(span);
    }
  }
  return joined;
}
