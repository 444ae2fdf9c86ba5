/**
 * Says what is wrong with a line of a program's standard output: broken JSON, or a stray print.
 *
 * Promises: each text has the form "did this — the rule", and is short however long the line is.
 * Read next: json-slip.ts; wire.ts, which reads the lines that are JSON.
 */
import {cut} from '../../world/text-layout';
import {findJsonSlip} from './json-slip';
import type {JsonSlip} from './json-slip';

const PRINT_SHOWN = 60;
const SHOWN_BEFORE_SLIP = 32;
const SHOWN_AFTER_SLIP = 20;

/** A printed dict, map or struct also begins with a brace, so the fields decide. */
const SIGNS_OF_AN_ANSWER: readonly RegExp[] = [
  /^\{?\s*"(?:protocol|effects|state|index|error|log|delays)"/,
  /^"?\{.*\b(?:protocol|effects)\\?["']?\s*[:=]/s,
  /^"?\{(?=.*\bstate\b).*\bisLeader\b/s,
  /^\{\s*'?error\b/,
  // These are the empty answer to `end`, and an answer that stops before its first field.
  /^\{\s*(?:,?\s*\}|(?:"\w*)?$)/,
];

/** Returns undefined if the line is one JSON object. */
export function describeBadLine(line: string): string | undefined {
  const slip = line.startsWith('{') ? findJsonSlip(line)
    : {offset: 0, rule: 'an answer is an object, so it begins with {'};
  if (slip === undefined) return undefined;
  if (looksLikeAnswer(line)) return describeSlip(line, slip);
  return `printed ${quote(line)} — standard output is for answers, one JSON object on each line, ` +
    'and everything else goes to standard error';
}

/** Describes the first of these lines that is no JSON object, if there is one. */
export function describeFirstBadLine(lines: readonly string[]): string | undefined {
  for (const line of lines) {
    const description = describeBadLine(line);
    if (description !== undefined) return description;
  }
  return undefined;
}

/** @param lines are more than the program was asked for. */
export function describeExtraLines(lines: readonly string[]): string {
  const extra = lines.find(line => !looksLikeAnswer(line)) ?? lines.at(-1)!;
  return describeFirstBadLine(lines) ?? `printed ${quote(extra)} — each input gets one line of ` +
    'JSON, and everything else goes to standard error';
}

function looksLikeAnswer(line: string): boolean {
  return SIGNS_OF_AN_ANSWER.some(sign => sign.test(line));
}

function describeSlip(line: string, {offset, rule}: JsonSlip): string {
  const before = spellOut(line.slice(Math.max(0, offset - SHOWN_BEFORE_SLIP - 1), offset));
  const shownBefore = before.length > SHOWN_BEFORE_SLIP
    ? `…${before.slice(-SHOWN_BEFORE_SLIP)}` : before;
  const after = spellOut(line.slice(offset, offset + SHOWN_AFTER_SLIP + 1));
  const excerpt = `${shownBefore}▶${cut(after, SHOWN_AFTER_SLIP)}`;
  const place = offset === line.length ? 'the end of the line' : `character ${offset + 1}`;
  return `printed broken JSON (▶ marks ${place}): ${excerpt} — ${rule}`;
}

/** A raw tab must not be shown as \t, because that would look like correct JSON. */
function spellOut(text: string): string {
  return text.replace(/[^ -~]/gu, character => {
    const code = character.codePointAt(0)!.toString(16).toUpperCase();
    return `<U+${code.padStart(4, '0')}>`;
  });
}

function quote(line: string): string {
  return JSON.stringify(cut(line, PRINT_SHOWN));
}
