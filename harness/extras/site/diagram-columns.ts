/**
 * Measures the diagrams in a lab's page. A diagram is a block of text that must not wrap.
 *
 * Read next: page/panes.ts, which makes room for it; page/reader.ts.
 */
const BLOCK = /^ *```(\w*)\r?\n(.*?)^ *```/gms;
const DIAGRAM_LANGUAGES = ['', 'text'];
const COMMAND = /^\s*np[mx] /;

/** Gives 0 for a command. */
export function countDiagramColumns(block: string): number {
  if (COMMAND.test(block)) return 0;
  return Math.max(...block.split('\n').map(line => line.trimEnd().length));
}

/** Gives the columns of the widest diagram, or 0 if there is none. */
export function measureDiagrams(markdown: string): number {
  const diagrams = [...markdown.matchAll(BLOCK)]
    .filter(([, language]) => DIAGRAM_LANGUAGES.includes(language!));
  return Math.max(0, ...diagrams.map(([, , block]) => countDiagramColumns(block!)));
}
