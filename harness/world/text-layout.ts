/**
 * Fits text to a terminal: lines and columns of a fixed width, and characters that it can show.
 *
 * Promises: widths count characters as they are, so colour is put on afterwards.
 * Read next: feedback/failure/describe-step.ts.
 */

/** Cuts at `width`, with a mark that something is missing. The mark is ASCII if the text is. */
export function cut(text: string, width: number, mark = '…'): string {
  return text.length <= width ? text : text.slice(0, Math.max(0, width - mark.length)) + mark;
}

/** About as long as 'role follower → candidate': a list loses a whole one. */
const LIST_ITEM = 30;

/** The same, but no value is cut in two, unless it is very long. */
export function cutAtWord(text: string, width: number, mark = '…'): string {
  if (text.length <= width) return text;
  const whole = text.slice(0, width - mark.length);
  const comma = whole.lastIndexOf(', ') + 1;
  const end = comma > Math.max(0, width - LIST_ITEM) ? comma : whole.lastIndexOf(' ');
  return end < width / 2 ? whole + mark : `${whole.slice(0, end)} ${mark}`;
}

/** Breaks at spaces. A word longer than a line is cut into pieces. */
export function wrap(text: string, width: number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    let rest = word;
    if (line !== '' && line.length + 1 + rest.length > width) {
      lines.push(line);
      line = '';
    }
    for (; rest.length > width; rest = rest.slice(width)) lines.push(rest.slice(0, width));
    line = line === '' ? rest : `${line} ${rest}`;
  }
  return [...lines, line];
}

export type Align = 'left' | 'right';

/** Rows of cells as lines: each column as wide as its widest cell, two spaces between columns. */
export function alignColumns(
  rows: readonly (readonly string[])[], aligns: readonly Align[] = [],
): string[] {
  const widths: number[] = [];
  for (const row of rows) {
    row.forEach((cell, column) => {
      widths[column] = Math.max(widths[column] ?? 0, cell.length);
    });
  }
  return rows.map(row => row.map((cell, column) => {
    const width = widths[column] ?? 0;
    return aligns[column] === 'right' ? cell.padStart(width) : cell.padEnd(width);
  }).join('  ').trimEnd());
}

/** '1 scenario', '2 scenarios'. */
export function counted(count: number, noun: string, plural = `${noun}s`): string {
  return `${count} ${count === 1 ? noun : plural}`;
}

/** 'no crash', '1 command', '1,200 states'. */
export function howMany(count: number, one: string, many = `${one}s`): string {
  return `${count === 0 ? 'no' : grouped(count)} ${count <= 1 ? one : many}`;
}

/** '1,234,567'. */
export function grouped(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}

const ASCII: Readonly<Record<string, string>> = {
  '→': '->', '←': '<-', '…': '...', '·': '-', '–': '-', '—': '-', '×': 'x', '≤': '<=', '≥': '>=',
  '‘': "'", '’': "'", '“': '"', '”': '"', '✔': 'ok', '✘': 'FAIL', '│': '|', '─': '-',
  '┼': '+', '▶': '>', '◀': '<', '●': 'o', '▼': 'v', '✕': 'x', '≠': '!=', '\u00a0': ' ',
};

/** The result is one line, and cannot move the cursor. */
export function escapeControls(text: string): string {
  return text.replace(/\n/g, '\\n').replace(/\t/g, ' ')
    .replace(/[\u0000-\u001f\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2066-\u2069]/g, escapeOf);
}

export function toAscii(text: string): string {
  return text.replace(/§§?(?=[\d ])/g, 'section ').replace(/[^\x20-\x7e]/gu, character => (
    ASCII[character] ?? escapeOf(character)
  ));
}

function escapeOf(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  return code > 0xffff ? `\\u{${code.toString(16)}}` : `\\u${code.toString(16).padStart(4, '0')}`;
}
