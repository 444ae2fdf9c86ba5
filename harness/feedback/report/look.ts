/**
 * How text is dressed: with colour or without, in Unicode or in plain ASCII.
 *
 * Promises: nothing is told by colour alone, so taking the colour away loses nothing. Text that
 * student code wrote passes through `tidy`, so it cannot move the cursor or hide a line.
 * Read next: world/text-layout.ts.
 */
import {createColors} from 'picocolors';
import {escapeControls, toAscii} from '../../world/text-layout';

export interface Look {
  /** ASCII only, and words instead of marks: 'ok' and 'FAIL'. */
  readonly plain: boolean;
  readonly colour: boolean;
}

export const PLAIN: Look = {plain: true, colour: false};

/** A terminal with fewer rows gets a shorter last screen. */
export const USUAL_TERMINAL_ROWS = 24;

/**
 * What the option `--plain`, the environment and the terminal ask for, taken together. `terminal`
 * may be `stdout.isTTY`, which no pipe has.
 */
export function chooseLook(
  asked: {readonly plain?: boolean; readonly terminal: boolean | undefined},
  environment: Readonly<Record<string, string | undefined>>,
): Look {
  const plain = Boolean(asked.plain) || Boolean(environment['NO_COLOR']);
  const forced = Boolean(environment['FORCE_COLOR']) && environment['FORCE_COLOR'] !== '0';
  return {plain, colour: !plain && (forced || Boolean(asked.terminal))};
}

export type Paint = ReturnType<typeof createColors>;

export function paintFor(look: Look): Paint {
  return createColors(look.colour);
}

/** One line of text that is safe to print: no control characters, and ASCII where that is asked. */
export function tidy(text: string, look: Look): string {
  const safe = escapeControls(text);
  return look.plain ? toAscii(safe) : safe;
}

/** Colours take no room. */
export function visibleWidth(line: string): number {
  return line.replace(/\u001b\[\d+m/g, '').length;
}

/** A terminal wraps a line that is too wide. */
export function countRows(lines: readonly string[], columns = 100): number {
  return lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(visibleWidth(line) / columns)), 0);
}

/** Erases row by row, because tmux copies a screen that is cleared at once to its history. */
export function writeErasure(lines: readonly string[], columns?: number): string {
  return `\r\u001b[2K${'\u001b[A\u001b[2K'.repeat(countRows(lines, columns))}`;
}
