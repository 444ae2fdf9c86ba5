/**
 * The player that fills a page, with its rules, situations, keys, links and Present mode.
 *
 * Read next: front-page.ts and lecture-view.ts, which give it its first show;
 * tutor/player/page/player.ts.
 */
import type {PlayerActions} from '../../../../feedback/picture/player-keys';
import type {LiveCommand, LiveFrame} from '../../../../tutor/player/live-commands';
import {controlPlayer, listClusterActions} from '../../../../tutor/player/page/actions';
import type {Controls} from '../../../../tutor/player/page/actions';
import {SITUATIONS, situationStory} from '../../situations';
import type {Situation} from '../../situations';
import {MODEL_RULES} from '../../../../tutor/play/model/rules';
import {siteTop} from '../hosting/site-scripts';
import {challengesKey, tryStorage} from '../site-storage';
import {
  byId, makeTag, paragraph, showDialog, showNotice,
} from '../../../../tutor/player/page/elements';
import {FilmShow} from '../../../../tutor/player/page/film-show';
import type {LiveShow} from '../../../../tutor/player/page/live-show';
import {Player} from '../../../../tutor/player/page/player';
import type {PlayerListeners} from '../../../../tutor/player/page/player';
import type {Scene} from '../../../../tutor/player/page/scene';
import {Challenges} from './challenges';
import {connectToModel} from './cluster-link';
import {DEMONSTRATION_ADDRESS, loadDemonstration} from './demonstrations';
import {KeptShows} from './kept-shows';
import {RuleList} from './rule-list';
import type {RuleListeners} from './rule-list';

const PRESENTING_KEY = 'flotilla-presenting';

export interface PageListeners extends Omit<PlayerListeners, 'onTrouble'> {
  readonly actions?: Partial<PlayerActions>;
}

export class LargePlayer implements RuleListeners {
  readonly player: Player;
  private readonly kept: KeptShows;
  private readonly rules: RuleList = new RuleList(this);
  private readonly controls: Controls;
  private readonly challenges = new Challenges(tryStorage(() => localStorage), challengesKey());

  constructor(private readonly page: PageListeners) {
    this.player = new Player(document, {
      onDraw: scene => this.onDraw(scene),
      onFrame: (frame, command) => this.onFrame(frame, command),
      onTrouble: showNotice,
    }, connectToModel);
    this.kept = new KeptShows(this.player);
    this.controls = controlPlayer(this.player, document.documentElement, {
      ...listClusterActions(this.player),
      openSituations: () => this.openSituations(),
      present: isWanted => this.present(isWanted),
      ...page.actions,
    });
    byId('keys').onclick = () => this.controls.showKeys();
    byId('present').onclick = () => this.present();
    byId('copy').onclick = () => this.player.attempt(this.copyLink());
    this.present(tryStorage(() => sessionStorage.getItem(PRESENTING_KEY)) === 'true');
  }

  /** Brings the shows back after a reload. Returns false if there is nothing to restore. */
  async restore(findFilm: (name: string) => Promise<FilmShow>): Promise<boolean> {
    byId('player').classList.add('restoring');
    const isRestored = await this.kept.restore(findFilm);
    byId('player').classList.remove('restoring');
    return isRestored;
  }

  /** A key that is pressed while the page starts is meant for the show that it will have. */
  startWith(opening: Promise<void>): void {
    this.controls.holdUntil(opening);
    this.player.attempt(opening);
  }

  flipSwitch(rule: string, position: 'on' | 'off'): void {
    const lines = [`switch ${position} ${rule}`];
    const moved = this.player.move({findLines: () => lines, otherwise: ''});
    this.player.attempt(moved.finally(() => {
      this.rules.outdate();
      this.player.draw();
    }));
  }

  /** A demonstration lies on top of the visitor's own run, and replaces an earlier one. */
  async demonstrate(rule: string): Promise<void> {
    const {player} = this;
    const film = await loadDemonstration(DEMONSTRATION_ADDRESS + rule);
    const earlier = player.shows.findIndex((show, n) => n > 0 && show instanceof FilmShow);
    if (earlier !== -1) player.keepShows(earlier);
    player.push(film);
    player.transport.speed = 1;
    player.playback.start();
    byId('stage').scrollIntoView({block: 'nearest'});
  }

  /** The model's cluster on top starts again. Any other show gets one above it. */
  async startSituation(situation: Situation): Promise<void> {
    const {player} = this;
    const story = situationStory(situation, player.live?.frame?.rulesOff);
    const command: LiveCommand = {kind: 'take over', story};
    const show = player.live?.code === 'model' ? player.live : player.makeLive();
    if (player.live?.code === 'own') player.say('Situations run on the model, not your code.');
    player.playback.pause();
    show.isWriteDue = false;
    show.words = {chapter: situation.title, opening: situation.caption};
    await (show === player.live ? show.send(command) : player.pushLive(show, command));
  }

  openSituations(): void {
    const items = SITUATIONS.map((situation, n) => ({
      key: String(n + 1),
      label: situation.title,
      command: () => this.startSituation(situation),
    }));
    const opener = byId('situations') ?? byId('run');
    this.player.popup.open({title: 'Start in a prepared situation', items, facts: []}, opener);
  }

  private present(isWanted = !document.body.classList.contains('presenting')): void {
    document.body.classList.toggle('presenting', isWanted);
    byId('present').ariaPressed = String(isWanted);
    tryStorage(() => sessionStorage.setItem(PRESENTING_KEY, String(isWanted)));
    this.player.draw();
  }

  private onDraw(scene: Scene): void {
    this.rules.show({rulesOff: scene.rulesOff, solved: this.challenges.solved});
    this.page.onDraw?.(scene);
  }

  private onFrame(frame: LiveFrame, command: LiveCommand): void {
    const {player} = this;
    const show = player.live!;
    this.kept.follow(show, frame, command);
    this.page.onFrame?.(frame, command);
    const [ticked] = show.code === 'model' ? this.challenges.judge(frame, command) : [];
    if (ticked === undefined) return;
    const {label} = MODEL_RULES.find(rule => rule.name === ticked)!;
    player.say(`✓ Challenge done. Now you have seen why Raft needs “${label}”.`);
    player.draw();
  }

  private async copyLink(): Promise<void> {
    const {live, film} = this.player;
    const address = await live?.address() ?? film!.options.name!;
    const link = new URL(`play.html#${address}`, siteTop()).href;
    const meaning = describeLink(live);
    if (await copyText(link)) return this.player.say(`Copied. ${meaning}`);
    const field = makeTag('input', {value: link, readOnly: true, ariaLabel: 'Link'});
    showDialog('Copy this link', paragraph(meaning), field);
    field.select();
  }
}

function describeLink(live: LiveShow | undefined): string {
  if (live === undefined) return 'The link plays this demonstration.';
  if (live.frame?.timers === 'own') {
    return 'The link repeats your moves on the code and the timers of the person who opens it.';
  }
  if (live.code === 'own') return 'The link repeats your moves, but without your code.';
  return 'The link repeats your run up to this moment.';
}

/** Browsers keep the clipboard from pages without HTTPS, and from most frames. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
