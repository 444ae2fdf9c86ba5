/**
 * The student's code beside a lab's cards, and the links that lead to its lines.
 *
 * Promises: a link is made only to a line that the pane has. A file of another lab is shown if
 * something points into it.
 * Read next: ../code/code-file.ts.
 */
import type {CodePlace} from '../../../../feedback/failure/failure-card';
import type {CodeFile} from '../code/code-file';
import type {LineRange} from '../code/coloured-code';
import type {LabCode} from '../code/submitted-code';
import type {Content} from '../markup';
import {NOTHING, brief, constant, html} from '../markup';

const PLACE = /(skeleton\/[\w./-]+:\d+)/;
const QUOTED_LINES_MAX = 12;

interface Place {
  readonly file: string;
  readonly line: number;
}

interface ShownFile {
  readonly file: CodeFile;
  readonly idPrefix: string;
  readonly linked: Set<number>;
  readonly notesByLine: Map<number, Content[]>;
  suspect?: LineRange;
}

export class CodePane {
  private readonly filesByName = new Map<string, ShownFile>();

  constructor(private readonly lab: number, private readonly code: LabCode | undefined) {
    for (const name of code?.names ?? []) this.show(name);
  }

  /** Returns the bare label if the pane lacks that line. */
  linkTo(place: Place, label: string): Content {
    const shown = this.showPlace(place);
    if (shown === undefined) return html`<span translate="no">${label}</span>`;
    shown.linked.add(place.line);
    return html`<a href="#${shown.idPrefix}${place.line}" translate="no">${label}</a>`;
  }

  /** Turns the places in a text, such as 'skeleton/log.ts:12', into links. */
  linkPlaces(text: string): Content {
    // With a group in the pattern, every second piece is a match.
    return text.split(PLACE).map((piece, n) => {
      const [file = '', line] = piece.split(':');
      return n % 2 === 0 ? piece : this.linkTo({file, line: Number(line)}, piece);
    });
  }

  /** Returns a link to the note, or undefined if the pane lacks that line. */
  addNote(place: Place, note: Content): Content | undefined {
    const shown = this.showPlace(place);
    if (shown === undefined) return undefined;
    const {notesByLine, file} = shown;
    notesByLine.set(place.line, [...notesByLine.get(place.line) ?? [], note]);
    return this.linkTo(place, `${brief(file.name, 200)}:${place.line}`);
  }

  markSuspect(place: CodePlace): void {
    const shown = this.showPlace(place);
    if (shown !== undefined) shown.suspect = shown.file.rangeOfPlace(place);
  }

  /** A narrow screen has the pane far below, so a card repeats the first lines of its suspect. */
  quote(place: CodePlace): Content | undefined {
    const file = this.showPlace(place)?.file;
    if (file === undefined) return undefined;
    const around = file.surroundings(place.line);
    const first = Math.max(around.first, place.line - QUOTED_LINES_MAX / 2);
    const last = Math.min(around.last, first + QUOTED_LINES_MAX - 1);
    const marks = {idPrefix: '', linked: new Set<number>(), suspect: file.rangeOfPlace(place)};
    return html`<div class="quote">${file.excerpt({first, last}, marks)}</div>`;
  }

  /** Call this after all links are made. */
  write(): Content {
    if (this.filesByName.size === 0) return NOTHING;
    const files = [...this.filesByName.values()].sort((a, b) => urgency(b) - urgency(a));
    return html`<div class="code" role="group" tabindex="0" aria-label="The code of lab ${this.lab}"
>${files.map(shown => this.writeFile(shown))}</div>`;
  }

  private writeFile(shown: ShownFile): Content {
    const {file, linked} = shown;
    const isOfLab = this.code!.names.includes(file.name);
    // Not every browser unfolds an element to follow a link into it.
    const isOpen = linked.size > 0 || (isOfLab && !file.isUntouched);
    const remark = file.isUntouched ? html` <span class="quiet">as it was given</span>` : NOTHING;
    return html`<details class="file"${constant(isOpen ? ' open' : '')}><summary><b
translate="no">${brief(file.name, 200)}</b>${remark}</summary>${file.listing(shown)}</details>`;
  }

  private showPlace({file, line}: Place): ShownFile | undefined {
    return this.code?.open(file)?.hasLine(line) === true ? this.show(file) : undefined;
  }

  private show(name: string): ShownFile {
    const file = this.code!.open(name)!;
    const shown = this.filesByName.get(file.name) ?? {
      file,
      idPrefix: `code-${this.lab}-${this.filesByName.size}-`,
      linked: new Set(),
      notesByLine: new Map(),
    };
    this.filesByName.set(file.name, shown);
    return shown;
  }
}

function urgency({suspect, notesByLine}: ShownFile): number {
  if (suspect !== undefined) return 2;
  return notesByLine.size > 0 ? 1 : 0;
}
