/**
 * A reply of a server in RESP2, as redis-cli shows it to a person.
 *
 * Read next: typed-orders.ts.
 */

interface Shown {
  readonly text: string;
  /** The text that follows this reply. */
  readonly rest: string;
}

/** @param bytes of a whole reply, one character each, and perhaps of more behind it. */
export function replyText(bytes: string): string {
  return shown(bytes).text;
}

function shown(bytes: string): Shown {
  const end = bytes.indexOf('\r\n');
  const [kind = '', line, rest] = [bytes[0], bytes.slice(1, end), bytes.slice(end + 2)];
  const length = Number(line);
  if (kind === '+') return {text: line, rest};
  if (kind === '-') return {text: `(error) ${line}`, rest};
  if (kind === ':') return {text: `(integer) ${line}`, rest};
  if (length === -1) return {text: '(nil)', rest};
  if (kind === '*') return shownList(length, rest);
  const value = Buffer.from(rest.slice(0, length), 'latin1').toString('utf8');
  return {text: JSON.stringify(value), rest: rest.slice(length + 2)};
}

function shownList(length: number, bytes: string): Shown {
  const texts: string[] = [];
  let rest = bytes;
  for (let n = 1; n <= length; n++) {
    const part = shown(rest);
    texts.push(part.text);
    rest = part.rest;
  }
  return {text: `[${texts.join(', ')}]`, rest};
}
