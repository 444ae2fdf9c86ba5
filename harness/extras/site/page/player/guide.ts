/**
 * The front page's first view: one sentence, the cluster, and one button that suggests a move.
 *
 * Promises: once the visitor has all controls, a reload keeps them. A new visit is guided again.
 * Read next: first-moves.ts; guide.css, which hides the other controls.
 */
import {byId} from '../../../../tutor/player/page/elements';
import type {Player} from '../../../../tutor/player/page/player';
import {readEditedTexts} from '../saved-work';
import {SiteStorage} from '../site-storage';
import {isUntouchedOpening, isWaitingForTimeout, suggestMove} from './first-moves';

/** The entry in the browser's history has this state after the guide has ended. */
const ENDED = 'all controls';
/** At the usual speed, a crash would be followed by about ten seconds without news. */
const HURRIED_SPEED = 4;

export class Guide {
  private readonly marks = byId('player').classList;
  private isHurrying = false;

  constructor(private readonly player: Player) {
    byId('suggestion').onclick = () => player.attempt(this.followSuggestion());
    byId('challenges').onclick = () => this.openChallenges();
    byId('own-code-link').hidden = Object.keys(readEditedTexts(new SiteStorage())).length === 0;
    if (location.hash !== '' || history.state === ENDED) this.end();
  }

  /** The cluster is out of sight until this call, so that its opening does not flicker by. */
  reveal(): void {
    this.marks.remove('starting');
    this.player.draw();
  }

  end(): void {
    this.marks.remove('guided');
    this.setHurrying(false);
    history.replaceState(ENDED, '');
  }

  draw(): void {
    const {marks} = this;
    if (!marks.contains('guided')) return;
    const frame = this.player.live?.frame;
    const isPresenting = document.body.classList.contains('presenting');
    if (frame === undefined || frame.hasEnded || isPresenting) return this.end();
    if (marks.contains('starting')) return;
    marks.toggle('untouched', isUntouchedOpening(frame));
    this.setHurrying(isWaitingForTimeout(frame));
    const {kind, label} = suggestMove(frame);
    const button = byId('suggestion');
    if (button.textContent !== label) button.textContent = label;
    // A button with the attribute `disabled` would lose the focus.
    button.ariaDisabled = String(kind === 'wait');
  }

  private setHurrying(isHurrying: boolean): void {
    if (isHurrying === this.isHurrying) return;
    this.isHurrying = isHurrying;
    this.player.transport.speed = isHurrying ? HURRIED_SPEED : 1;
  }

  private async followSuggestion(): Promise<void> {
    const {player} = this;
    const frame = await player.latestFrame();
    if (frame === undefined) return;
    const suggestion = suggestMove(frame);
    if (suggestion.kind === 'challenges') return this.openChallenges();
    if (suggestion.kind === 'move') await player.move(suggestion.move);
    player.playback.setRunning(true);
  }

  private openChallenges(): void {
    this.end();
    byId('rules').scrollIntoView({block: 'nearest'});
    byId('rule-list').querySelector('input')!.focus();
  }
}
