/**
 * Serves a game's page, and tells the browser when the game has changed.
 *
 * Promises: it answers requests in turn.
 * Read next: keyed-server.ts, which lets only the player in; play-server.ts; script.js, the
 * browser's side.
 */
import {EventEmitter, once} from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import {bundleForBrowser} from '../../feedback/picture/browser-bundle';
import {PAGE_STYLE_SHEET} from '../../feedback/picture/page-style';
import {computedOnce} from '../../system/computed-once';
import {KeyedServer, leadTo} from './keyed-server';
import type {Answer, KeyedRequest} from './keyed-server';

export type {Answer} from './keyed-server';

/** Proxies give up on answers that take long, some of them after half a minute. */
const WAIT_MS = 15_000;

/** Idiomorph is a plain script, which defines its name for the one after it. */
const pageScript = computedOnce(() => [
  fs.readFileSync(require.resolve('idiomorph/dist/idiomorph.min.js'), 'utf8'),
  bundleForBrowser(path.join(__dirname, 'script.js')),
].join(';\n'));

export abstract class PageServer extends KeyedServer {
  /** A line that a person writes is shorter. */
  protected readonly bodyBytesMax = 100_000;
  /** Tells of each change to the requests that wait for one. */
  private readonly changed = new EventEmitter().setMaxListeners(0);
  protected changes = 0;
  private working: Promise<unknown> = Promise.resolve();
  /** Said once. */
  protected news: string | undefined;

  /** Something else than a request changes the game, and says what is new. */
  change(how: () => Promise<string>): Promise<void> {
    return this.inTurn(async () => {
      this.news = await how();
      this.changes++;
      this.changed.emit('change');
    });
  }

  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.working.then(work);
    this.working = done.catch(() => undefined);
    return done;
  }

  protected async respond(request: KeyedRequest): Promise<Answer | undefined> {
    const {method, page, query, body, isPageWanted} = request;
    if (page === 'changes') return this.nextChange(Number(query.get('seen')));
    const form = new URLSearchParams(method === 'POST' ? body : '');
    const answer = await this.inTurn(() => this.answerAny(`${method} ${page}`, form));
    // A browser without the script asks for a page, and would show the part alone.
    return method === 'POST' && isPageWanted ? leadTo('./') : answer;
  }

  /** Answers with the number of changes: at once if it is not `seen`, else at the next change. */
  private async nextChange(seen: number): Promise<Answer> {
    if (this.changes === seen) {
      await once(this.changed, 'change', {signal: AbortSignal.timeout(WAIT_MS)})
        .catch(() => undefined);
    }
    return {type: 'plain', text: String(this.changes)};
  }

  /** @param what 'POST act'. @returns undefined if there is no such page */
  protected abstract answer(what: string, form: URLSearchParams): Promise<Answer | undefined>;

  /** Files that each page has. */
  private async answerAny(what: string, form: URLSearchParams): Promise<Answer | undefined> {
    switch (what) {
      case 'GET style.css': return {type: 'css', text: PAGE_STYLE_SHEET};
      case 'GET script.js': return {type: 'javascript', text: pageScript()};
      default: return this.answer(what, form);
    }
  }
}
