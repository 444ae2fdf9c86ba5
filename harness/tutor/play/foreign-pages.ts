/**
 * Tells requests of the page of `play` from those that a page of another site makes.
 *
 * The key in the address keeps strangers out, whatever the name of the host: no other page knows
 * it. This file is for a key that got about. Then another site may open the page, and can neither
 * read it, nor show it in a frame, nor act on it.
 * Promises: no proxy needs an option, though it may change host, port and path.
 * Read next: play-server.ts.
 */
import type {IncomingMessage} from 'node:http';

/** Codespaces replaces its own name in Origin by this one. */
const LOCAL = ['localhost', '127.0.0.1'];

export function isFromForeignPage({method, headers}: IncomingMessage, key: string): boolean {
  const site = headers['sec-fetch-site'];
  // Browsers compare the addresses that they see, so no proxy confuses them.
  if (site !== undefined) {
    const isOpened = method === 'GET' && headers['sec-fetch-mode'] === 'navigate' &&
      headers['sec-fetch-dest'] === 'document';
    return site !== 'same-origin' && site !== 'none' && !isOpened;
  }
  // Browsers do not say it to a host without https, and old ones never do.
  const {host, origin, referer} = headers;
  if (origin === undefined) return false;
  const forwarded = String(headers['x-forwarded-host'] ?? '').split(',');
  const own = [host, ...forwarded].map(name => hostnameIn(`http://${name?.trim()}`));
  // A proxy may keep its name to itself. The page's own address has the key.
  if (referer?.includes(`/${key}/`) === true) own.push(hostnameIn(referer));
  const hostname = hostnameIn(origin);
  return hostname === undefined || ![...LOCAL, ...own].includes(hostname);
}

function hostnameIn(address: string): string | undefined {
  return URL.canParse(address) ? new URL(address).hostname : undefined;
}
