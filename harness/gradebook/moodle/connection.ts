/**
 * Posts to one site, and waits and asks again while that site is busy.
 *
 * Promises: it follows no redirect. A request is repeated only if its caller asks for that, and
 * only within a limit. While one request waits, no other one begins.
 * Read next: site.ts, which says what may be repeated; network.ts.
 */
import timers from 'node:timers/promises';
import {progress} from '../../system/progress';
import {WrongUse} from '../../system/wrong-use';
import {hasProxy, setUpNetwork} from './network';

export interface Reply {
  readonly status: number;
  readonly content: Buffer;
  readonly isJson: boolean;
}

const ANSWER_BYTES_MAX = 256 * 1024 * 1024;
const TOO_MANY_REQUESTS = 429;
const BUSY_STATUSES = [TOO_MANY_REQUESTS, 502, 503, 504];
/** A request waits this long before each repeat, unless the site names a time. */
const PAUSES_SECONDS = [0, 1, 4, 15, 40];
/** This limits the sum of one request's pauses. */
const WAITING_SECONDS_MAX = 180;
const BROKEN_CONNECTION =
  /^(?:ECONNRESET|EPIPE|ETIMEDOUT|EAI_AGAIN|UND_ERR_(?:SOCKET|\w+_TIMEOUT))$/;
const UNKNOWN_AUTHORITY = /SELF_SIGNED|UNABLE_TO_(?:GET_ISSUER|VERIFY_LEAF)|CERT_UNTRUSTED/;

/** A request that has failed in this way may succeed later. */
export class PassingFailure extends WrongUse {
  /** @param status is absent if no whole answer came. */
  constructor(message: string, readonly status?: number, readonly pauseSeconds?: number) {
    super(message);
  }

  /** After any other failure, Moodle may have done the work, or may still be doing it. */
  get wasTurnedAway(): boolean {
    return this.status === TOO_MANY_REQUESTS;
  }
}

/** All methods throw WrongUse. */
export class Connection {
  private readonly pauses = new Set<Promise<void>>();
  private hasAnswered = false;

  /** @param quote makes another program's words fit for a message. */
  constructor(private readonly root: string, private readonly quote: (text: unknown) => string) {
    setUpNetwork(root);
  }

  get isPaused(): boolean {
    return this.pauses.size > 0;
  }

  /** It posts once. @throws PassingFailure */
  async post(address: string, body: URLSearchParams | FormData): Promise<Reply> {
    while (this.isPaused) await Promise.all(this.pauses);
    try {
      const response = await fetch(address, {method: 'POST', body, redirect: 'manual'});
      const {status, headers} = response;
      this.hasAnswered = true;
      const content = await readBody(response);
      if (BUSY_STATUSES.includes(status)) throw this.describeBusy(response);
      return {status, content, isJson: headers.get('content-type')?.includes('json') === true};
    } catch (error) {
      throw error instanceof WrongUse ? error : this.describeFailure(error as Error);
    }
  }

  /** Does the work again after each PassingFailure. At the limit it throws a plain WrongUse. */
  async repeat<Result>(work: () => Promise<Result>): Promise<Result> {
    let waitedSeconds = 0;
    for (let repeatCount = 0; ; repeatCount++) {
      try {
        return await work();
      } catch (error) {
        if (!(error instanceof PassingFailure)) throw error;
        if (repeatCount === PAUSES_SECONDS.length) throw new WrongUse(error.message);
        const seconds = error.pauseSeconds ?? PAUSES_SECONDS[repeatCount]!;
        waitedSeconds += seconds;
        if (waitedSeconds > WAITING_SECONDS_MAX) throw new WrongUse(error.message);
        await this.pause(seconds);
      }
    }
  }

  /** Waits as long as the site has asked. Beyond the limit it throws a plain WrongUse. */
  async waitAfter({pauseSeconds = 0, message}: PassingFailure): Promise<void> {
    if (pauseSeconds > WAITING_SECONDS_MAX) throw new WrongUse(message);
    await this.pause(pauseSeconds);
  }

  /** No request begins during this time. */
  async pause(seconds: number): Promise<void> {
    if (seconds > 0) progress.show(`Moodle is busy. Asking again in ${seconds} s`);
    const pause = timers.setTimeout(seconds * 1000).then(() => void this.pauses.delete(pause));
    this.pauses.add(pause);
    await pause;
  }

  private describeBusy({status, headers}: Response): PassingFailure {
    const seconds = readRetryAfter(headers);
    const cause = status === TOO_MANY_REQUESTS ? 'it limits the number of requests'
      : 'it may be busy or in maintenance';
    const time = seconds ? `in ${seconds} seconds` : 'later';
    return new PassingFailure(`${this.root} answers with status ${status}: ${cause}, so run this ` +
      `command again ${time}`, status, seconds);
  }

  private describeFailure(error: Error): WrongUse {
    const {message, code = ''} = findFirstCause(error);
    const failure = `the connection to ${this.root} failed (${this.quote(message || code)})`;
    if (UNKNOWN_AUTHORITY.test(code)) {
      // Node.js appends an option of its own to the message, which the kit does not take.
      return new WrongUse(`this machine does not trust the certificate of ${this.root} ` +
        `(${code}): set NODE_EXTRA_CA_CERTS to a file with the certificate of its authority`);
    }
    if (code.includes('CERT')) return new WrongUse(`${failure}: tell the site's administrator`);
    if (this.hasAnswered) return new PassingFailure(`${failure}: run this command again`);
    const advice = hasProxy(this.root) ? 'check the proxy in HTTPS_PROXY, and NO_PROXY'
      : 'check the address and your network. If this machine needs a proxy, set HTTPS_PROXY';
    const text = `${failure}: ${advice}`;
    return BROKEN_CONNECTION.test(code) ? new PassingFailure(text) : new WrongUse(text);
  }
}

function findFirstCause(error: Error): {readonly message: string; readonly code?: string} {
  if (error.cause instanceof Error) return findFirstCause(error.cause);
  return {message: error.message, code: String((error as NodeJS.ErrnoException).code ?? '')};
}

/** The header has seconds, or a time on the site's own clock (RFC 9110, section 10.2.3). */
function readRetryAfter(headers: Headers): number | undefined {
  const text = headers.get('retry-after') ?? '';
  if (/^\d+$/.test(text)) return Number(text);
  const ms = Date.parse(text) - (Date.parse(headers.get('date') ?? '') || Date.now());
  return Number.isNaN(ms) ? undefined : Math.max(0, Math.ceil(ms / 1000));
}

async function readBody({body}: Response): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of body as AsyncIterable<Uint8Array> | null ?? []) {
    bytes += chunk.length;
    if (bytes > ANSWER_BYTES_MAX) throw new WrongUse('Moodle\'s answer has more than 256 MB');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
