/**
 * A lecture's page. It keeps the address at the moment that is shown.
 *
 * With `?embed` in its address, the page is compact and waits for its reader.
 * Read next: large-player.ts; ../../lectures/step-address.ts; ../../lectures/lecture-page.ts.
 */
import {unpackRuns} from '../../../../feedback/picture/unpacked-runs';
import {
  button, byId, clearNotice, makeTag, paragraph, showDialog, showNotice,
} from '../../../../tutor/player/page/elements';
import {FilmShow} from '../../../../tutor/player/page/film-show';
import {html} from '../../../../feedback/report/markup';
import {readStepAddress, writeStepAddress} from '../../lectures/step-address';
import {tryStorage} from '../versions/mirrored-storage';
import {loadDemonstration} from './demonstrations';
import {LargePlayer, copyText} from './large-player';

const LECTURE = 'lecture';

export class LectureView {
  private readonly isEmbedded = new URLSearchParams(location.search).has('embed');
  private readonly large: LargePlayer = new LargePlayer({
    onDraw: () => this.onDraw(),
    actions: {toggleDetails: () => this.toggleDetails()},
  });
  private readonly player = this.large.player;
  private lecture!: FilmShow;
  private shownHash = location.hash;

  start(): void {
    this.large.startWith(this.open());
  }

  private async open(): Promise<void> {
    const {player, large} = this;
    const {runs, state} = byId('packed').dataset;
    const {isIntroduction} = JSON.parse(state!) as {isIntroduction: boolean};
    document.body.classList.toggle('embedded', this.isEmbedded);
    this.lecture = new FilmShow({
      name: LECTURE,
      title: 'the lecture',
      runs: await unpackRuns(runs!),
      isForNewcomers: isIntroduction,
      hasSpotlight: isIntroduction,
    });
    byId('share').onclick = () => this.share();
    byId('show-details').onclick = () => this.toggleDetails();
    byId('missing-lab')?.addEventListener('click', () => explainMissingLab());
    addEventListener('hashchange', () => this.followAddress());
    const findFilm = (name: string): Promise<FilmShow> =>
      name === LECTURE ? Promise.resolve(this.lecture) : loadDemonstration(name);
    if (!await large.restore(findFilm)) {
      // The introduction waits for its reader.
      const startsRunning = location.hash === '' && !this.isEmbedded && !isIntroduction;
      this.followAddress();
      if (startsRunning) player.playback.start();
    }
    document.body.classList.add('ready');
    if (!this.isEmbedded && this.lecture.moment !== undefined) player.keepModelReady();
  }

  /** Pauses at the moment that the address names. */
  private followAddress(): void {
    const {player, lecture} = this;
    const {hash} = location;
    const moment = readStepAddress(lecture.options.runs, hash);
    this.shownHash = hash;
    if (moment === undefined) lecture.rewind();
    else lecture.goToTime(moment.run, moment.atMs);
    if (player.shows.length === 0) player.push(lecture);
    else player.keepShows(1);
    clearNotice();
    if (moment === undefined && hash !== '') {
      showNotice('This lecture has no such step. Here is its start.');
    }
  }

  private onDraw(): void {
    const {lecture, player} = this;
    document.body.classList.toggle('finished', lecture.hasEnded);
    document.body.classList.toggle('detour', player.shows.length > 1);
    const address = this.makeAddress();
    byId<HTMLAnchorElement>('full-page').href = address.href;
    if (this.isEmbedded || address.hash === this.shownHash) return;
    this.shownHash = address.hash;
    // Browsers limit how often a page may change its address.
    tryStorage(() => history.replaceState(null, '', address));
  }

  /** While the picture moves, the address has the step that it moves to. */
  private makeAddress(): URL {
    const {lecture, player} = this;
    const isOnItsWay = lecture.isStepping || (player.playback.isRunning && player.film === lecture);
    const {run, stop, to} = lecture.shots[(isOnItsWay ? Math.ceil : Math.floor)(lecture.position)]!;
    const atMs = isOnItsWay ? to.atMs : Math.floor(lecture.frame.cursor.atMs);
    const address = new URL(location.href);
    const hash = writeStepAddress(lecture.options.runs, {run, stop, atMs});
    address.search = '';
    address.hash = hash === '#step-1' ? '' : hash;
    return address;
  }

  private toggleDetails(): void {
    const isShown = byId('stage').classList.toggle('detailed');
    byId('show-details').ariaPressed = String(isShown);
    this.player.draw();
  }

  private share(): void {
    this.player.playback.pause();
    const address = this.makeAddress();
    const link = copyableText('moment-link', address.href, 'Copy link');
    address.search = 'embed';
    const code = String(html`<iframe src="${address.href}"
title="${document.title}" width="100%" height="560" style="border: 0"></iframe>`);
    showDialog('Share',
      paragraph('This link opens the lecture at this moment.'), ...link,
      paragraph('This code embeds it in your own page.'),
      ...copyableText('embed-code', code, 'Copy code'));
  }
}

/** The text is selected too, because a browser may deny the clipboard. */
function copyableText(id: string, text: string, label: string): readonly HTMLElement[] {
  const code = makeTag('pre', {id}, text);
  const copy = button(label, async () => {
    getSelection()?.selectAllChildren(code);
    copy.textContent = await copyText(text) ? 'Copied' : 'Press Ctrl-C';
  });
  return [code, copy];
}

function explainMissingLab(): void {
  const {textContent, dataset} = byId('missing-lab');
  showDialog(textContent, paragraph(dataset['reason']!));
}
