/**
 * Marks the lines that ran in one step of a run, and writes beside them what they changed.
 *
 * Promises: it never moves the cursor, and never scrolls an editor that has the focus.
 * Read next: ../../engine/step-lines.ts; run-view.ts.
 */
import type {Extension, Range, Text} from '@codemirror/state';
import {Decoration, EditorView, ViewPlugin} from '@codemirror/view';
import type {DecorationSet} from '@codemirror/view';
import {legibleText} from '../../../../feedback/report/markup';
import type {RanLine} from '../../engine/step-lines';

const SCROLL_MARGIN_PX = 60;

export class LineMarks {
  private open: {readonly view: EditorView; readonly path: string} | undefined;
  private label = '';
  private lines: readonly RanLine[] = [];

  extensionFor(path: string): Extension {
    const watcher = ViewPlugin.define(view => {
      this.open = {view, path};
      return {};
    });
    return [watcher, EditorView.decorations.of(view => this.decorate(path, view.state.doc))];
  }

  /** @param label names the server and the step: 'S2 in step 4 of the run'. */
  show(label: string, lines: readonly RanLine[]): void {
    this.label = label;
    this.lines = lines;
    if (this.open === undefined) return;
    const {view, path} = this.open;
    const {doc} = view.state;
    const main = mainLine(this.linesIn(path, doc));
    if (main === undefined || view.hasFocus) return view.dispatch();
    const {from} = doc.line(main.line);
    view.dispatch({effects: EditorView.scrollIntoView(from, {yMargin: SCROLL_MARGIN_PX})});
  }

  clear(): void {
    if (this.lines.length > 0) this.show('', []);
  }

  private linesIn(path: string, doc: Text): readonly RanLine[] {
    return this.lines.filter(({file, lastLine}) => file === path && lastLine <= doc.lines);
  }

  /** A note is an attribute of its line, so it cannot be selected or copied with the code. */
  private decorate(path: string, doc: Text): DecorationSet {
    const lines = this.linesIn(path, doc);
    const main = mainLine(lines);
    const marks: Range<Decoration>[] = [];
    for (const ran of lines) {
      const hasChanges = ran.changes.length > 0;
      const look = Decoration.line({class: hasChanges ? 'ran wrote' : 'ran'});
      for (let line = ran.line; line <= ran.lastLine; line++) {
        marks.push(look.range(doc.line(line).from));
      }
      if (!hasChanges && ran !== main) continue;
      const note = hasChanges ? `${this.label}: ${ran.changes.join(', ')}` : this.label;
      const attributes = {'data-note': legibleText(note)};
      marks.push(Decoration.line({attributes}).range(doc.line(ran.lastLine).from));
    }
    return Decoration.set(marks, true);
  }
}

/** Picks the first line that changed something, or else the first that ran. */
export function mainLine(lines: readonly RanLine[]): RanLine | undefined {
  return lines.find(line => line.changes.length > 0) ?? lines[0];
}
