/**
 * Explains why a client has not finished: it ignores an answer, it goes by an old configuration, or
 * it has stopped asking.
 *
 * Read next: shards.ts and locks.ts, whose failures of progress show these facts.
 */
import {REGISTER} from '../../guests/shards/messages';
import type {Answered} from '../../guests/shards/messages';
import type {BoxId} from '../../host/box';
import type {Fact} from '../../world/lab-failure';
import type {World} from '../../world/world';

/** The handout allows a wait of one second. An unanswered question adds 100 ms to it. */
const SILENT_MS_MOST = 1_100;
/** A correct client may well ask a group this often before it reads the register again. */
const QUESTIONS_PER_READ_MAX = 10;

/** A call of `perform` or `acquire` that has not resolved. */
interface OpenCall {
  sentAtMs: number;
  longestSilenceMs: number;
  /** The receiver of each question since the last one to the register. */
  askedGroups: BoxId[];
  /** The last answer with `ok: true`, and how many of them came. */
  served?: {readonly outcome: string; readonly count: number};
}

export class WaitingClients {
  private readonly calls = new Map<BoxId, OpenCall>();

  constructor(private readonly world: World) {
    world.observe({
      input: (box, input) => {
        if (input.kind === 'receive') this.received(box, input.message);
        if (input.kind !== 'call' || !['perform', 'acquire'].includes(input.method)) return;
        this.calls.set(box, {sentAtMs: world.nowMs, longestSilenceMs: 0, askedGroups: []});
      },
      effect: (box, effect) => {
        const call = this.calls.get(box);
        if (effect.kind === 'result') this.calls.delete(box);
        if (effect.kind !== 'send' || call === undefined) return;
        if (effect.to === REGISTER) call.askedGroups = [];
        else call.askedGroups.push(effect.to);
        call.longestSilenceMs = this.longestSilenceMs(call);
        call.sentAtMs = world.nowMs;
      },
      crashed: box => { this.calls.delete(box); },
    });
  }

  get facts(): readonly Fact[] {
    return [...this.calls].flatMap(([who, call]) => {
      const {outcome = '', count = 0} = call.served ?? {};
      // A single answer may have come too late to count.
      if (count > 1) {
        return [{who, what: `got {ok: true, outcome: ${outcome}}, and goes on asking`}];
      }
      const {askedGroups} = call;
      if (askedGroups.length > QUESTIONS_PER_READ_MAX) {
        const groups = [...new Set(askedGroups)].join(' and ');
        const what = `asked ${groups} ${askedGroups.length} times without reading the register`;
        return [{who, what}];
      }
      const silenceMs = this.longestSilenceMs(call);
      return silenceMs <= SILENT_MS_MOST ? []
        : [{who, what: `asked nothing for ${silenceMs}ms: a client may wait at most a second`}];
    });
  }

  private longestSilenceMs({longestSilenceMs, sentAtMs}: OpenCall): number {
    return Math.max(longestSilenceMs, this.world.nowMs - sentAtMs);
  }

  private received(box: BoxId, message: string): void {
    const call = this.calls.get(box);
    if (call === undefined) return;
    const answer = JSON.parse(message) as Answered;
    if (answer.type !== 'Done' || !answer.ok) return;
    call.served = {outcome: JSON.stringify(answer.outcome), count: (call.served?.count ?? 0) + 1};
  }
}
