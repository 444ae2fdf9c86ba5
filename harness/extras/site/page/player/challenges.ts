/**
 * Remembers the rules without which the visitor has done damage.
 *
 * A rule counts if a server has gone against it before the damage, and if the visitor's own run has
 * led there. A link that opens at the damage ticks nothing.
 * Read next: rule-list.ts; tutor/player/commentary/sentences.ts, which notices the breaches.
 */
import type {LiveCommand, LiveFrame} from '../../../../tutor/player/live-commands';
import {MODEL_RULES} from '../../../../tutor/play/model/rules';
import type {BrowserStorage} from '../versions/mirrored-storage';
import {tryStorage} from '../versions/mirrored-storage';

type TickStorage = Pick<BrowserStorage, 'getItem' | 'setItem'>;

export class Challenges {
  solved: readonly string[] = [];
  /** Damage up to this time was there before the visitor. */
  private givenUntilMs = 0;

  /** The storage holds the rules' names under the key, with spaces between them. */
  constructor(private readonly storage: TickStorage | undefined, private readonly key: string) {
    this.add([]);
  }

  /** Returns the rules that this frame has ticked. */
  judge(frame: LiveFrame, {kind}: LiveCommand): readonly string[] {
    const {atMs, safety, alarmsMs, commentary} = frame;
    if (kind === 'open' || kind === 'take over' || kind === 'begin') this.givenUntilMs = atMs;
    const isMove = kind === 'act' || kind === 'drop';
    if (isMove) this.givenUntilMs = Math.min(this.givenUntilMs, atMs - 1);
    const damageMs = Math.max(...alarmsMs);
    if (safety.harm.length === 0 || damageMs <= this.givenUntilMs) return [];
    const ticked = commentary.breaches
      .filter(breach => breach.atMs <= damageMs && !this.solved.includes(breach.rule))
      .map(breach => breach.rule);
    if (ticked.length === 0) return [];
    this.add(ticked);
    tryStorage(() => this.storage?.setItem(this.key, this.solved.join(' ')));
    return ticked;
  }

  /** Another tab may have ticked more rules. */
  private add(ticked: readonly string[]): void {
    const stored = tryStorage(() => this.storage?.getItem(this.key))?.split(' ') ?? [];
    const all = [...this.solved, ...stored, ...ticked];
    this.solved = MODEL_RULES.map(rule => rule.name).filter(name => all.includes(name));
  }
}
