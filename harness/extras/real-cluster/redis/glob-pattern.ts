/**
 * Patterns of Redis for names: `user:*`, `h?llo`, `h[a-e]llo`, `h[^e]llo`, and `\*` for a star.
 *
 * Promises: no pattern takes longer than its length times that of the name, so that none can hold
 * up a server.
 * Read next: keyspace-commands.ts, server-commands.ts.
 */

/** Whether one character fits. */
type Fits = (character: string) => boolean;

/** @returns whether a whole name fits. */
export function fitsPattern(pattern: string): (name: string) => boolean {
  const parts = partsOf(pattern);
  return name => matches(parts, name);
}

/** A star, or what one character must be. */
function partsOf(pattern: string): readonly ('*' | Fits)[] {
  const parts = pattern.match(/\\[^]|\[\^?(?:\\[^]|[^\]])*\]?|[^]/g) ?? [];
  return parts.map(part => {
    if (part === '*') return part;
    if (part === '?') return () => true;
    if (part.length > 1 && part.startsWith('[')) return oneOf(part);
    const wanted = part.length > 1 ? part.slice(1) : part;
    return character => character === wanted;
  });
}

function oneOf(part: string): Fits {
  const [, not, inside = ''] = /^\[(\^?)([^]*?)\]?$/.exec(part) ?? [];
  const ranges = [...inside.matchAll(/(\\[^]|[^])(?:-(\\[^]|[^]))?/g)].map(([, from = '', to]) =>
    [from, to ?? from].map(end => end.at(-1)!).sort() as [string, string]);
  return character =>
    ranges.some(([from, to]) => from <= character && character <= to) !== (not === '^');
}

/** A star takes as little as it can, and only the last one ever has to take more. */
function matches(parts: readonly ('*' | Fits)[], name: string): boolean {
  let [part, at] = [0, 0];
  let star: {readonly part: number; at: number} | undefined;
  while (at < name.length) {
    const now = parts[part];
    if (now === '*') {
      star = {part: ++part, at};
    } else if (now?.(name[at]!) === true) {
      part++;
      at++;
    } else if (star !== undefined) {
      part = star.part;
      at = ++star.at;
    } else {
      return false;
    }
  }
  return parts.slice(part).every(rest => rest === '*');
}
