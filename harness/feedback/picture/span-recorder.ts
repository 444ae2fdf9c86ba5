/**
 * Keeps the stretches of time in which a server leads, is down or is cut off, and the cut links.
 *
 * Read next: strip.ts, which draws the stretches.
 */
import type {BoxState, Cursor, CutLinks, Span} from './timeline';

export class SpanRecorder {
  readonly spans: Span[] = [];
  readonly cuts: CutLinks[] = [];
  private readonly openSpans = new Map<string, Span>();
  private readonly cutLinks = new Map<string, readonly [string, string]>();
  private hasNewLinks = false;

  /** @returns whether the box has begun to lead. */
  state(box: string, state: BoxState, atMs: number): boolean {
    const {look, term} = state;
    const text = spanText(state);
    const span = text === '' ? undefined
      : {box, look, text, ...term === undefined ? {} : {term}, fromMs: atMs};
    return this.change(`role ${box}`, span, atMs) && look === 'leading';
  }

  link(from: string, to: string, isCut: boolean): void {
    if (isCut) this.cutLinks.set(`${from} ${to}`, [from, to]);
    else this.cutLinks.delete(`${from} ${to}`);
    this.hasNewLinks = true;
  }

  /**
   * A server is cut off if it has lost more than half of the others. The servers on the other side
   * get no span for these links.
   * @returns whether a link has changed since the last call.
   */
  settleLinks(allServers: () => readonly string[], {event, atMs}: Cursor): boolean {
    if (!this.hasNewLinks) return false;
    this.hasNewLinks = false;
    this.cuts.push({event, links: [...this.cutLinks.values()]});
    const servers = allServers();
    const lostBy = (box: string): readonly string[] => servers.filter(other =>
      this.cutLinks.has(`${box} ${other}`) || this.cutLinks.has(`${other} ${box}`));
    const cutOff = servers.filter(box => 2 * lostBy(box).length > servers.length - 1);
    for (const box of servers) {
      const lost = lostBy(box).filter(other => !cutOff.includes(other));
      const text = cutOff.includes(box) ? 'cut off' : `cut off from ${lost.join(' ')}`;
      const isCut = cutOff.includes(box) || lost.length > 0;
      this.change(`cut ${box}`, isCut ? {box, look: 'cut', text, fromMs: atMs} : undefined, atMs);
    }
    return true;
  }

  private change(key: string, span: Span | undefined, atMs: number): boolean {
    const open = this.openSpans.get(key);
    if (open?.text === span?.text) return false;
    if (open !== undefined) open.toMs = atMs;
    this.openSpans.delete(key);
    if (span === undefined) return true;
    this.openSpans.set(key, span);
    this.spans.push(span);
    return true;
  }
}

/** A quiet server gets a span for the first cell of its row: 'serves 0 1'. Empty: no span. */
function spanText({look, term, role, remark, cells = {}}: BoxState): string {
  if (look === 'absent') return '';
  if (look === 'played') return role;
  if (look === 'quiet') {
    const [name, value = ''] = Object.entries(cells)[0] ?? [];
    return term !== undefined || ['', '-'].includes(value) ? '' : `${name} ${value}`;
  }
  if (look === 'down' || look === 'paused') return look;
  if (term === undefined) return remark === '' ? role : remark;
  return look === 'leading' ? `leads term ${term}` : `candidate in term ${term}`;
}
