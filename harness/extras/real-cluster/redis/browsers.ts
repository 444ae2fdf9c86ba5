/**
 * Keeps web pages out: any page may make its browser send bytes to a port of this machine.
 *
 * Source: Redis ends a connection at the commands `POST` and `Host:`, for the same reason.
 * Promises: what speaks HTTP or TLS is found in its first line, before a line that a page chose can
 * be taken for a command.
 * Read next: client-connection.ts.
 */

/** What TLS begins with, and nobody types. Behind it stand bytes that a page's own server chose. */
export const TLS = 0x16;

/**
 * `POST / HTTP/1.1`, with any method: a page that has tricked the browser about its origin may send
 * `SET /key HTTP/1.1`.
 */
const FIRST_LINE = /^\S+ (?:\/|\*|https?:)\S* HTTP\/\d(?:\.\d)?\r?$/i;
const COMMANDS = /^(?:post|host:)$/i;

/** The connection ends at once, without an answer that a page could read. */
export class BrowserSpeaks extends Error {
  override readonly name = 'BrowserSpeaks';
}

/** @param text a typed line, or the first word of a request. @throws BrowserSpeaks */
export function expectNoBrowser(text: string): void {
  if (COMMANDS.test(text) || FIRST_LINE.test(text)) throw new BrowserSpeaks();
}
