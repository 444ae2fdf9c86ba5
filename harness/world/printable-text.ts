/**
 * Replaces the characters that a terminal cannot show, or must not be sent.
 *
 * Reports print text this way. Stories use it to recognise a message that was copied from a screen.
 * Read next: report/look.ts; stories/message-names.ts.
 */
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
