/**
 * The front page: a running cluster that anybody can break.
 *
 * It plays the model, the student's own servers, or a demonstration. An address is that of a run
 * (`#state-…`) or of a demonstration (`#break-…`).
 * Read next: body.html; transport.ts; ring-menu.ts; board.ts.
 */
import type {LiveCommand, LiveFrame} from '../../engine/live-messages';
import {
  byId, clearNotice, makeTag, paragraph, reportFailure, showDialog, showNotice,
} from '../elements';
import {loadPiece} from '../pieces';
import {Board} from './board';
import {connectToModel, connectToOwnCode} from './cluster-link';
import type {ClusterLink} from './cluster-link';
import {DEMONSTRATION_ADDRESS, DemonstrationPlayer} from './demonstration-player';
import {LivePlayer} from './live-player';
import {linesToRepair, linesToWrite} from './menus';
import {RingMenu} from './ring-menu';
import type {TouchedCluster} from './ring-menu';
import {RuleList} from './rule-list';
import type {RuleListeners} from './rule-list';
import type {Player, Scene} from './scene';
import {Transport} from './transport';
import type {Stage} from './transport';

const RUN_ADDRESS = 'state-';
const REMARK_MS = 6000;
const NO_LEADER = 'Only a leader takes writes. Try again when a server has the crown.';
const NOTHING_TO_REPAIR = 'All servers are up, and no link is cut.';

class FrontPage implements Stage, TouchedCluster, RuleListeners {
  private readonly model: LivePlayer;
  private ownCode: LivePlayer | undefined;
  private demonstration: DemonstrationPlayer | undefined;
  readonly board = new Board();
  private readonly menu: RingMenu = new RingMenu(this);
  private readonly rules: RuleList = new RuleList(this);
  private readonly transport: Transport = new Transport(this);
  /** Every visitor sees the same first run, and "Start over" takes the next seed. */
  private seed = 1;
  private remarkTimer = 0;

  constructor(link: ClusterLink) {
    this.model = this.makePlayer(link);
  }

  async start(): Promise<void> {
    await this.model.begin(this.seed, []);
    byId('write').onclick = () => this.actOrSay(linesToWrite, NO_LEADER);
    byId('repair').onclick = () => this.actOrSay(linesToRepair, NOTHING_TO_REPAIR);
    byId('start-over').onclick = () => reportFailure(this.startOver());
    byId('copy').onclick = () => reportFailure(this.copyLink());
    byId('own-code').onclick = () => reportFailure(this.toggleOwnCode());
    byId('try').onclick = () => reportFailure(this.tryDemonstratedRule());
    addEventListener('hashchange', () => reportFailure(this.followAddress()));
    this.transport.start();
    await this.followAddress();
  }

  get player(): Player {
    return this.demonstration ?? this.live;
  }

  get holdsTime(): boolean {
    return this.menu.holdsTime;
  }

  draw(scene: Scene): void {
    const isOwnCode = this.player === this.ownCode;
    this.board.draw(scene);
    this.rules.show(scene.rulesOff, {isOwnCode});
    byId('own-code').ariaPressed = String(isOwnCode);
  }

  async latestFrame(): Promise<LiveFrame> {
    await this.live.settle();
    return this.live.frame!;
  }

  act(command: Parameters<LivePlayer['send']>[0]): void {
    clearAddress();
    reportFailure(this.live.send(command));
  }

  async switchRules(rulesOff: readonly string[]): Promise<void> {
    clearAddress();
    await this.model.send({kind: 'switch', rulesOff});
    if (this.demonstration !== undefined) this.showLive();
  }

  async demonstrate(rule: string): Promise<void> {
    const recorded = (await loadPiece('demonstrations')).find(found => found.rule === rule);
    if (recorded === undefined) throw new Error('This link names a rule that is not on this page.');
    this.endOwnCode();
    this.demonstration = new DemonstrationPlayer(recorded, () => this.transport.redraw());
    this.transport.start();
    byId('chapter').focus();
  }

  private get live(): LivePlayer {
    return this.ownCode ?? this.model;
  }

  private makePlayer(link: ClusterLink): LivePlayer {
    let harmCount = 0;
    return new LivePlayer(link, {
      onFrame: ({remark, hasEnded, safety}) => {
        byId('cluster').classList.remove('busy');
        // The logs soon agree again, and the damage could no longer be seen.
        if (safety.harm.length > harmCount) this.transport.pause();
        harmCount = safety.harm.length;
        this.transport.redraw();
        if (remark === undefined) return;
        if (hasEnded) showNotice(remark);
        else this.say(remark);
      },
      onSlow: () => byId('cluster').classList.add('busy'),
      onError: error => {
        this.transport.pause();
        showNotice(error.message);
      },
    });
  }

  private actOrSay(findLines: (frame: LiveFrame) => readonly string[], otherwise: string): void {
    this.act((frame): LiveCommand => {
      const lines = findLines(frame);
      if (lines.length > 0) return {kind: 'act', lines};
      this.say(otherwise);
      return {kind: 'show', atMs: frame.atMs};
    });
  }

  private async followAddress(): Promise<void> {
    const address = location.hash.slice(1);
    this.menu.close();
    if (address.startsWith(DEMONSTRATION_ADDRESS)) {
      return this.demonstrate(address.slice(DEMONSTRATION_ADDRESS.length));
    }
    if (!address.startsWith(RUN_ADDRESS)) return;
    this.say('Repeating the run of this link…');
    await this.model.send({kind: 'open', address}).finally(() => this.say(''));
    this.endOwnCode();
    this.demonstration = undefined;
    this.transport.pause();
    this.say('This is the moment that was shared. The slider below shows how it came about.');
  }

  private async startOver(): Promise<void> {
    clearNotice();
    this.seed++;
    await this.live.begin(this.seed, this.rules.rulesOff);
    this.showLive();
  }

  private async tryDemonstratedRule(): Promise<void> {
    const {rule} = this.demonstration!.demonstration;
    const {rulesOff} = this.model.frame!;
    if (!rulesOff.includes(rule)) await this.model.send({kind: 'switch', rulesOff: [rule]});
    this.showLive();
    byId('ring-S1').focus();
  }

  private showLive(): void {
    clearAddress();
    this.demonstration = undefined;
    this.transport.start();
  }

  private async toggleOwnCode(): Promise<void> {
    clearNotice();
    if (this.ownCode !== undefined) {
      this.endOwnCode();
      this.say('The model is running again.');
      return this.showLive();
    }
    this.say('Loading your code from the labs…');
    let player: LivePlayer | undefined;
    try {
      player = this.makePlayer(await connectToOwnCode());
      await player.begin(this.seed, []);
    } catch (error) {
      player?.end();
      this.say('');
      const toLabs = makeTag('a', {href: 'labs.html', className: 'button primary'}, 'To the labs');
      return showDialog('Your servers cannot run yet', paragraph((error as Error).message), toLabs);
    }
    this.endOwnCode();
    this.ownCode = player;
    this.say('These five servers run your code.');
    this.showLive();
  }

  private endOwnCode(): void {
    this.ownCode?.end();
    this.ownCode = undefined;
  }

  private async copyLink(): Promise<void> {
    const link = new URL(`play.html#${await this.player.address()}`, location.href).href;
    const meaning = this.describeLink();
    try {
      await navigator.clipboard.writeText(link);
      this.say(`Copied. ${meaning}`);
    } catch {
      // Browsers keep the clipboard from pages without HTTPS, and from most frames.
      const field = makeTag('input', {value: link, readOnly: true, ariaLabel: 'Link'});
      showDialog('Copy this link', paragraph(meaning), field);
      field.select();
    }
  }

  private describeLink(): string {
    if (this.demonstration !== undefined) return 'The link plays this demonstration.';
    if (this.ownCode !== undefined) return 'The link repeats your moves, but without your code.';
    return 'The link repeats your run up to this moment.';
  }

  private say(remark: string): void {
    byId('remark').textContent = remark;
    clearTimeout(this.remarkTimer);
    this.remarkTimer = window.setTimeout(() => byId('remark').replaceChildren(), REMARK_MS);
  }
}

/** The address of a shared run is no longer true once the visitor has changed the run. */
function clearAddress(): void {
  if (location.hash !== '') history.replaceState(null, '', location.pathname + location.search);
}

reportFailure(connectToModel().then(link => new FrontPage(link).start()));
