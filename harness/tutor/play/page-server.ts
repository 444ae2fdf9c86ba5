/**
 * Serves a page to the person who started it, also through a proxy.
 *
 * Promises: it listens on 127.0.0.1. Every address has a key that only the terminal shows. It
 * refuses what pages of other sites send, and answers requests in turn. Each answer is whole at
 * once and names no address of its own, so a proxy may change host, port and path, or buffer.
 * Read next: foreign-pages.ts; play-server.ts; script.js, the browser's side.
 */
import crypto from 'node:crypto';
import {EventEmitter, once} from 'node:events';
import fs from 'node:fs';
import http from 'node:http';
import type {IncomingMessage, ServerResponse} from 'node:http';
import type {AddressInfo} from 'node:net';
import path from 'node:path';
import {bundleForBrowser} from '../../picture/browser-bundle';
import {PAGE_STYLE_SHEET} from '../../picture/page-style';
import {computedOnce} from '../../system/computed-once';
import {isFromForeignPage} from './foreign-pages';

const HOST = '127.0.0.1';
/** Proxies give up on answers that take long, some of them after half a minute. */
const WAIT_MS = 15_000;
/** A line that a person writes is shorter. */
const BODY_MOST = 100_000;
const SECURITY = "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; " +
  "connect-src 'self'; img-src data:; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

/** Idiomorph is a plain script, which defines its name for the one after it. */
const pageScript = computedOnce(() => [
  fs.readFileSync(require.resolve('idiomorph/dist/idiomorph.min.js'), 'utf8'),
  bundleForBrowser(path.join(__dirname, 'script.js')),
].join(';\n'));

export interface Answer {
  readonly type: 'html' | 'css' | 'javascript' | 'plain';
  readonly text: string;
  /** Whether the page has its own security policy, which allows only its inline script. */
  readonly hasOwnPolicy?: boolean;
}

/** The page or the act that a request asks for. */
interface Asked {
  /** 'game'; '' is the whole page. */
  readonly page: string;
  readonly query: URLSearchParams;
  /** False for an address that ends with the key: links would lead beside it. */
  readonly isInFolder: boolean;
}

export abstract class PageServer {
  private readonly key = crypto.randomBytes(16).toString('hex');
  private readonly server = http.createServer((request, response) => {
    void this.handle(request, response);
  });
  /** Tells of each change to the requests that wait for one. */
  private readonly changed = new EventEmitter().setMaxListeners(0);
  protected changes = 0;
  private working: Promise<unknown> = Promise.resolve();
  /** Said once. */
  protected news: string | undefined;

  /** @returns the page's address on this machine. */
  async listen(port = 0): Promise<string> {
    await new Promise<void>((resolve, reject) => {
      this.server.once('error', reject).listen(port, HOST, resolve);
    });
    return `http://${HOST}:${(this.server.address() as AddressInfo).port}/${this.key}/`;
  }

  /** Something else than a request changes the game, and says what is new. */
  change(how: () => Promise<string>): Promise<void> {
    return this.inTurn(async () => {
      this.news = await how();
      this.changes++;
      this.changed.emit('change');
    });
  }

  close(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.working.then(work);
    this.working = done.catch(() => undefined);
    return done;
  }

  private async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const asked = this.askedFor(request);
    if (asked === undefined) {
      response.writeHead(403).end('This page is for the person who started it.\n');
      return;
    }
    try {
      const answer = await this.answerTo(request, asked);
      if (answer === undefined) response.writeHead(404).end('There is no such page.\n');
      else {
        response.writeHead(200, {
          'content-type': `text/${answer.type}; charset=utf-8`, 'cache-control': 'no-store',
          'content-security-policy': answer.hasOwnPolicy ? "frame-ancestors 'none'" : SECURITY,
          // Under 'no-referrer' browsers do not say which page a form is from.
          'referrer-policy': 'same-origin',
          'x-content-type-options': 'nosniff',
        }).end(answer.text);
      }
    } catch (error) {
      response.writeHead(500).end(`${(error as Error).message}\n`);
    }
  }

  /** The address behind the key, if the request may be answered. A proxy may add to its front. */
  private askedFor(request: IncomingMessage): Asked | undefined {
    const [place = '', query] = (request.url ?? '').split('?');
    const [, ...behind] = `${place}/`.split(`/${this.key}/`);
    if (behind.length === 0 || isFromForeignPage(request, this.key)) return undefined;
    return {
      page: behind.join('').slice(0, -1), query: new URLSearchParams(query),
      isInFolder: !place.endsWith(`/${this.key}`),
    };
  }

  private async answerTo(
    request: IncomingMessage, {page, query, isInFolder}: Asked,
  ): Promise<Answer | undefined> {
    if (!isInFolder) return leadTo(`${this.key}/`);
    if (page === 'changes') return this.nextChange(Number(query.get('seen')));
    const body = request.method === 'POST' ? await bodyOf(request) : new URLSearchParams();
    const answer = await this.inTurn(() => this.answerAny(`${request.method} ${page}`, body));
    // A browser without the script asks for a page, and would show the part alone.
    const isPageWanted = request.headers.accept?.includes('text/html') === true;
    return request.method === 'POST' && isPageWanted ? leadTo('./') : answer;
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

/** A page that goes on by itself. Some proxies change the address of a redirect, others do not. */
function leadTo(address: string): Answer {
  return {type: 'html', text: `<!doctype html><html lang="en"><title>play</title>
<meta http-equiv="refresh" content="0; url=${address}"><a href="${address}">Continue</a></html>
`};
}

async function bodyOf(request: IncomingMessage): Promise<URLSearchParams> {
  let text = '';
  for await (const chunk of request) {
    text += String(chunk);
    if (text.length > BODY_MOST) throw new Error('nobody writes so much');
  }
  return new URLSearchParams(text);
}
