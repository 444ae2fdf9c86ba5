/**
 * The front page: a running cluster that anybody can break.
 *
 * An address is that of a run (`#state-…`), a demonstration (`#break-…`), a prepared situation
 * (`#situation-…`) or the student's own servers (`#run-my-code`). Such a link opens with all
 * controls. A visitor without one gets the guide first.
 * Read next: guide.ts; large-player.ts; ../../site-pages.ts, which has the page's elements.
 */
import {prefersStills} from '../../../../feedback/picture/reduced-motion';
import type {LiveCommand, TimerOwner} from '../../../../tutor/player/live-commands';
import {listClusterActions} from '../../../../tutor/player/page/actions';
import {SITUATIONS} from '../../situations';
import {
  byId, clearNotice, makeTag, paragraph, showDialog, showNotice,
} from '../../../../tutor/player/page/elements';
import {FilmShow} from '../../../../tutor/player/page/film-show';
import {LiveShow} from '../../../../tutor/player/page/live-show';
import {connectToOwnCode} from './cluster-link';
import {DEMONSTRATION_ADDRESS, loadDemonstration} from './demonstrations';
import {FIRST_SEED, listOpeningCommands} from './first-moves';
import {Guide} from './guide';
import {LargePlayer} from './large-player';
import {OWN_CODE_ADDRESS} from './own-code-address';
import {OwnCodePanel} from './own-code-panel';

const RUN_ADDRESS = 'state-';
const SITUATION_ADDRESS = 'situation-';
/** A first election is usually over after this time, and a write after that. */
const OPENING_STEPS_MS = [150, 45];
const WORDS = {
  chapter: '',
  opening: 'Five servers have no leader yet. When an arc runs out, its server starts an ' +
    'election. Each election has a number, called its term.',
};
const OWN_TIMERS_WORDS = {
  chapter: '',
  opening: 'Five servers have no leader yet. Your timing.ts decides when each of them starts an ' +
    'election.',
};
const LINK_WORDS = {chapter: '', opening: 'This is the run of a link.'};
const OWN_CODE_NEEDS = 'Your own servers need lab 1 up to step 4, and labs 3, 4 and 5.';
const LINK_NEEDS = 'This link repeats its moves on your own servers, with your own timers. ' +
  'They need lab 1 up to step 4, labs 3, 4 and 5, and lab 6 up to step 3.';

export class FrontPage {
  private readonly large: LargePlayer = new LargePlayer({
    onDraw: () => this.onDraw(),
    onFrame: (_frame, command) => this.onCommand(command),
    actions: {openSituations: () => this.openSituations(), openRules: () => this.openRules()},
  });
  private readonly player = this.large.player;
  private readonly guide = new Guide(this.player);
  private readonly panel = new OwnCodePanel(timers => this.startOver(timers));
  private seed = FIRST_SEED;
  private hadDemonstration = false;
  private hasOpened = false;

  start(): void {
    this.large.startWith(this.open().finally(() => this.guide.reveal()));
  }

  private async open(): Promise<void> {
    const {player, large} = this;
    byId('situations').onclick = () => large.openSituations();
    byId('start-over').onclick = () => player.attempt(this.startOver());
    byId('own-code').onclick = () => player.attempt(this.toggleOwnCode());
    addEventListener('hashchange', () => player.attempt(this.followAddress()));
    this.hasOpened = await large.restore(loadDemonstration);
    if (this.hasOpened) return this.readProgressOfRestoredCode();
    const model = player.makeLive();
    player.push(model);
    model.words = WORDS;
    await Promise.all(listOpeningCommands().map(command => model.send(command)));
    player.playback.start();
    this.hasOpened = true;
    await this.followAddress();
  }

  /** This menu and the next open beside buttons that the guide hides. */
  private openSituations(): void {
    this.guide.end();
    this.large.openSituations();
  }

  private openRules(): unknown {
    this.guide.end();
    return listClusterActions(this.player).openRules!();
  }

  private async readProgressOfRestoredCode(): Promise<void> {
    if (!this.player.shows.some(show => show instanceof LiveShow && show.code === 'own')) return;
    await this.panel.readProgress();
    this.player.draw();
  }

  private get model(): LiveShow {
    return this.player.shows[0] as LiveShow;
  }

  /** With reduced motion nothing runs by itself, so the run then opens after its first write. */
  private async begin(
    show: LiveShow, rulesOff: readonly string[], timers: TimerOwner = 'kit',
  ): Promise<void> {
    show.words = timers === 'own' ? OWN_TIMERS_WORDS : WORDS;
    await show.send({kind: 'begin', seed: this.seed, rulesOff, timers});
    show.isWriteDue = true;
    if (!prefersStills()) return;
    await Promise.all(OPENING_STEPS_MS.map(ms =>
      show.send(frame => ({kind: 'show', atMs: frame.atMs + ms}))));
  }

  private async followAddress(): Promise<void> {
    const {player, large} = this;
    const address = location.hash.slice(1);
    if (address !== '') this.guide.end();
    if (address.startsWith(DEMONSTRATION_ADDRESS)) {
      return large.demonstrate(address.slice(DEMONSTRATION_ADDRESS.length));
    }
    if (address === OWN_CODE_ADDRESS) return this.runOwnCode();
    if (address.startsWith(RUN_ADDRESS)) return this.openRun(address);
    if (!address.startsWith(SITUATION_ADDRESS)) return;
    const situation = SITUATIONS.find(({name}) => SITUATION_ADDRESS + name === address);
    if (situation === undefined) throw new Error('This link names a situation that is not here.');
    player.keepShows(1);
    await large.startSituation(situation);
  }

  private async openRun(address: string): Promise<void> {
    const {player, model} = this;
    const {isWriteDue} = model;
    const wasRunning = player.playback.isRunning;
    player.playback.pause();
    player.say('Repeating the run of this link…');
    model.isWriteDue = false;
    try {
      const {needsOwnCode} = await model.send({kind: 'open', address});
      if (needsOwnCode) return await this.openRunOnOwnCode(address);
    } catch (error) {
      model.isWriteDue = isWriteDue;
      player.say('');
      player.playback.setRunning(wasRunning);
      return showNotice((error as Error).message);
    }
    model.words = LINK_WORDS;
    player.keepShows(1);
    player.say('This is the moment that was shared. The slider below shows how it came about.');
  }

  private async openRunOnOwnCode(address: string): Promise<void> {
    await this.panel.readProgress();
    const show = await this.startOwnCode(LINK_NEEDS, {kind: 'open', address});
    if (show === undefined) return;
    show.words = LINK_WORDS;
    this.player.draw();
    this.player.say('The moves of the link were repeated on your code, with your own timers.');
  }

  private async startOver(timers?: TimerOwner): Promise<void> {
    const {player} = this;
    clearNotice();
    clearAddress();
    this.seed++;
    // The student may have edited the code in another tab, so it is loaded again.
    if (player.live?.code === 'own') return this.runOwnCode(timers ?? player.live.frame?.timers);
    player.keepShows(1);
    await this.begin(this.model, this.model.frame?.rulesOff ?? []);
    player.playback.start();
  }

  private async toggleOwnCode(): Promise<void> {
    const {player} = this;
    if (player.live?.code !== 'own') return this.runOwnCode();
    clearNotice();
    clearAddress();
    player.keepShows(1);
    player.say('The model is running again.');
    player.playback.start();
  }

  private async runOwnCode(chosenTimers?: TimerOwner): Promise<void> {
    const {player, seed, panel} = this;
    await panel.readProgress();
    const timers = chosenTimers ?? panel.bestTimers;
    const command: LiveCommand = {kind: 'begin', seed, rulesOff: [], timers};
    const show = await this.startOwnCode(OWN_CODE_NEEDS, command);
    if (show === undefined) return;
    await this.begin(show, [], timers);
    player.say(show.hasEnded ? '' : 'These five servers run your code.');
    if (!show.hasEnded) player.playback.start();
  }

  /**
   * Gives undefined if the servers cannot run, or if the visitor has left them meanwhile.
   * @param needs the visitor reads this if they cannot run.
   */
  private async startOwnCode(needs: string, command: LiveCommand): Promise<LiveShow | undefined> {
    const {player} = this;
    clearNotice();
    player.keepShows(1);
    player.say('Loading your code from the labs…');
    const show = player.makeLive(connectToOwnCode(), 'own');
    try {
      await player.pushLive(show, command);
    } catch (error) {
      player.say('');
      const toLabs = makeTag('a', {href: 'labs.html', className: 'button primary'}, 'To the labs');
      const reason = paragraph((error as Error).message);
      showDialog('Your servers cannot run yet', paragraph(needs), reason, toLabs);
      return undefined;
    }
    return player.live === show ? show : undefined;
  }

  private onDraw(): void {
    const {live, shows} = this.player;
    this.guide.draw();
    byId('own-code').ariaPressed = String(live?.code === 'own');
    this.panel.show(live?.code === 'own' ? live.frame : undefined);
    const hasDemonstration = shows.some(show => show instanceof FilmShow);
    const hasLeftDemonstration = this.hadDemonstration && !hasDemonstration;
    const namesDemonstration = location.hash.startsWith(`#${DEMONSTRATION_ADDRESS}`);
    if (hasLeftDemonstration && namesDemonstration) clearAddress();
    this.hadDemonstration = hasDemonstration;
    document.body.classList.toggle('demonstrating', hasDemonstration);
  }

  private onCommand({kind}: LiveCommand): void {
    const isMove = kind === 'act' || kind === 'drop';
    // The writes of the opening must not clear the address.
    if (isMove && this.hasOpened) clearAddress();
  }
}

/** The address of a shared run is no longer true once the visitor has changed the run. */
function clearAddress(): void {
  if (location.hash === '') return;
  history.replaceState(history.state, '', location.pathname + location.search);
}
