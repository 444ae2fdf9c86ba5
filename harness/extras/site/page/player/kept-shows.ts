/**
 * Keeps a page's shows over a reload, and over Back and Forward. A new visit starts afresh.
 *
 * Promises: a page whose storage is blocked or damaged starts afresh too.
 * Read next: large-player.ts.
 */
import type {LiveCommand, LiveFrame} from '../../../../tutor/player/live-commands';
import {FilmShow} from '../../../../tutor/player/page/film-show';
import {LiveShow} from '../../../../tutor/player/page/live-show';
import type {LiveWords} from '../../../../tutor/player/page/live-show';
import type {Player} from '../../../../tutor/player/page/player';
import type {Show} from '../../../../tutor/player/page/scene';
import {tryStorage} from '../versions/mirrored-storage';
import {connectToOwnCode} from './cluster-link';

interface KeptFilm {
  readonly name: string;
  readonly position: number;
}

interface KeptLive extends Pick<LiveShow, 'code' | 'isWriteDue'> {
  readonly address: string;
  readonly atMs: number;
  readonly words: LiveWords;
}

interface KeptPage {
  readonly hash: string;
  readonly speed: number;
  readonly isRunning: boolean;
  readonly shows: readonly (KeptFilm | KeptLive)[];
}

export class KeptShows {
  private readonly key = `flotilla-player:${location.pathname}`;
  private readonly addressesByShow = new WeakMap<Show, string>();
  private isRestoring = false;

  constructor(private readonly player: Player) {
    addEventListener('pagehide', () => this.save());
    // A phone may discard a hidden tab without notice.
    addEventListener('visibilitychange', () => this.save());
  }

  /** Only the worker can make an address, and a page that closes cannot wait for it. */
  follow(show: LiveShow, {address}: LiveFrame, command: LiveCommand): void {
    if (command.kind === 'link' && command.isWhole === true && address !== undefined) {
      this.addressesByShow.set(show, address);
    }
    if (['link', 'show', 'play', 'step'].includes(command.kind)) return;
    show.send({kind: 'link', isWhole: true}).catch(() => undefined);
  }

  /** Returns false if there is nothing to restore. */
  async restore(findFilm: (name: string) => Promise<FilmShow>): Promise<boolean> {
    const {player} = this;
    const kept = this.read();
    if (kept === undefined) return false;
    this.isRestoring = true;
    try {
      for (const show of kept.shows) {
        if ('name' in show) this.restoreFilm(await findFilm(show.name), show);
        else await this.restoreLive(show);
      }
      player.transport.speed = kept.speed;
      player.playback.setRunning(kept.isRunning);
    } catch (error) {
      if (player.shows.length > 0) player.say((error as Error).message);
    }
    this.isRestoring = false;
    return player.shows.length > 0;
  }

  private read(): KeptPage | undefined {
    const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
    if (visit?.type !== 'reload' && visit?.type !== 'back_forward') return undefined;
    const kept = tryStorage(() => JSON.parse(sessionStorage.getItem(this.key)!) as KeptPage | null);
    return kept?.hash === location.hash ? kept : undefined;
  }

  private restoreFilm(film: FilmShow, {position}: KeptFilm): void {
    film.goToStep(Number(position) || 0);
    this.player.push(film);
  }

  private async restoreLive({address, atMs, words, code, isWriteDue}: KeptLive): Promise<void> {
    const {player} = this;
    const show = player.makeLive(code === 'own' ? connectToOwnCode() : undefined, code);
    show.words = words;
    await player.pushLive(show, {kind: 'open', address});
    await show.send({kind: 'show', atMs});
    show.isWriteDue = isWriteDue;
  }

  private save(): void {
    if (this.isRestoring) return;
    const {shows, playback, transport} = this.player;
    const kept: KeptPage = {
      hash: location.hash,
      speed: transport.speed,
      isRunning: playback.isRunning,
      shows: shows.flatMap(show => this.describe(show)),
    };
    tryStorage(() => sessionStorage.setItem(this.key, JSON.stringify(kept)));
  }

  private describe(show: Show): readonly (KeptFilm | KeptLive)[] {
    if (show instanceof FilmShow) return [{name: show.options.name!, position: show.position}];
    const address = this.addressesByShow.get(show);
    if (!(show instanceof LiveShow) || address === undefined) return [];
    const {code, isWriteDue, words, frame} = show;
    return [{address, atMs: frame!.atMs, words, code, isWriteDue}];
  }
}
