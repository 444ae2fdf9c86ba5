/**
 * The editor and its tabs. A student's files can be changed, and the kit's files only read.
 *
 * Promises: each edit is saved at once. Each file keeps its own cursor and undo history.
 * Read next: saved-work.ts; type-service.ts.
 */
import {acceptCompletion, closeBrackets, closeBracketsKeymap} from '@codemirror/autocomplete';
import {
  defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory,
} from '@codemirror/commands';
import {typescriptLanguage} from '@codemirror/lang-javascript';
import {bracketMatching, indentOnInput, syntaxHighlighting} from '@codemirror/language';
import {lintKeymap} from '@codemirror/lint';
import {searchKeymap} from '@codemirror/search';
import {EditorState, Transaction} from '@codemirror/state';
import type {Extension} from '@codemirror/state';
import {EditorView, highlightActiveLine, keymap, lineNumbers} from '@codemirror/view';
import {classHighlighter} from '@lezer/highlight';
import {isForInputMethod} from '../../../feedback/picture/input-method';
import {button, byId, showNotice} from '../../../tutor/player/page/elements';
import type {Texts} from '../site-data';
import {showPane} from './panes';
import {loadPiece} from './pieces';
import {LineMarks} from './problems/line-marks';
import type {SavedWork} from './saved-work';
import type {TypeService} from './type-service';

export const SKELETON = 'skeleton/';

const BASICS: Extension = [
  // The browser sends the editor a Ctrl+Z that a dialog has no use for.
  EditorView.domEventHandlers({beforeinput: () => document.querySelector('dialog[open]') !== null}),
  typescriptLanguage, syntaxHighlighting(classHighlighter), lineNumbers(), highlightActiveLine(),
  history(), indentOnInput(), bracketMatching(), closeBrackets(), EditorView.lineWrapping,
  keymap.of([
    // The page runs the tests with this key.
    {key: 'Mod-Enter', run: () => true},
    {key: 'Tab', run: acceptCompletion},
    ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, ...searchKeymap, ...lintKeymap,
    indentWithTab,
  ]),
];

/** A place in a file. The numbers are positions in its text. */
export interface EditorPlace {
  readonly path: string;
  readonly cursor: number;
  /** The first thing in sight. */
  readonly top: number;
  /** These count before `top` if not all fits. A later one counts before an earlier one. */
  readonly alsoInSight?: readonly number[];
}

export class Editor {
  readonly marks = new LineMarks();
  private readonly view = new EditorView({parent: byId('editor')});
  private readonly statesByPath = new Map<string, EditorState>();
  private tabs: readonly string[] = [];
  private path = '';
  /** The saved texts, as they were at the last `refresh`. */
  private knownTexts: Texts;

  constructor(private readonly work: SavedWork, private readonly types: TypeService) {
    this.knownTexts = work.texts;
    // CodeMirror leaves an input method its keys in the code, but not in the fields of its search.
    this.view.dom.addEventListener('keydown', event => {
      const isInField = event.target instanceof HTMLInputElement;
      if (isInField && isForInputMethod(event)) event.stopPropagation();
    }, {capture: true});
  }

  /** The name of the open file within the skeleton, unless it is a file of the kit. */
  get name(): string | undefined {
    return nameInSkeleton(this.path);
  }

  get place(): EditorPlace {
    const {path, view} = this;
    const top = view.lineBlockAtHeight(view.scrollDOM.scrollTop + view.defaultLineHeight / 2).from;
    return {path, top, cursor: view.state.selection.main.head};
  }

  /** The focus stays where it is. The cursor comes into sight, also if `top` then does not. */
  async showPlace({path, cursor, top, alsoInSight = []}: EditorPlace): Promise<void> {
    const name = nameInSkeleton(path);
    if (name !== undefined && !(name in this.work.texts)) return;
    await this.open(path);
    if (this.path !== path) return;
    const {doc} = this.view.state;
    const anchor = Math.min(cursor, doc.length);
    this.view.dispatch({selection: {anchor}});
    this.scrollTo(Math.min(top, anchor), 'start');
    for (const position of [...alsoInSight, anchor]) this.scrollTo(position, 'nearest');
  }

  /** The tabs of the student's added files stay. */
  showFiles(names: readonly string[]): void {
    const added = this.tabs.filter(path => this.isAdded(path));
    this.tabs = [...new Set([...names.map(name => SKELETON + name), ...added])];
    void this.open(this.tabs[0]!);
  }

  async goTo(path: string, lineNumber?: number): Promise<void> {
    await this.open(path);
    if (this.path !== path) return;
    if (lineNumber !== undefined) {
      const {doc} = this.view.state;
      const line = doc.line(Math.max(1, Math.min(lineNumber, doc.lines)));
      this.view.dispatch({selection: {anchor: line.from}});
      this.scrollToCursor();
    }
    this.focus();
  }

  focus(): void {
    showPane('code');
    this.view.focus();
  }

  /**
   * Shows the saved text, whatever has replaced it: a restore, a reset, a zip or another tab.
   * The replacement is a step of its own in the undo history, because the steps before it fit only
   * the old text.
   */
  refresh(): void {
    this.refreshTabs();
    this.refreshClosedFiles();
    if (this.name === undefined) return;
    const text = this.work.texts[this.name];
    if (text === undefined) {
      void this.open(this.tabs[0]!);
      return;
    }
    const replacement = replaceText(this.view.state, text);
    if (replacement !== undefined) this.view.dispatch(replacement);
  }

  async open(path: string): Promise<void> {
    const name = nameInSkeleton(path);
    const text = name === undefined
      ? (await loadPiece('library')).sources[path] : this.work.texts[name];
    if (text === undefined) return showNotice(`This site has no file ${path}.`);
    this.statesByPath.set(this.path, this.view.state);
    this.path = path;
    this.view.setState(this.statesByPath.get(path) ?? this.createState(path, text));
    this.refresh();
    this.view.scrollDOM.scrollTop = 0;
    if (this.view.state.selection.main.head > 0) this.scrollToCursor();
    if (!this.tabs.includes(path)) this.tabs = [...this.tabs, path];
    this.drawTabs();
  }

  private isAdded(path: string): boolean {
    const name = nameInSkeleton(path);
    return name !== undefined && name in this.work.texts && !(name in this.work.given);
  }

  /** A file that arrives, as from a zip, gets a tab. A file that is removed loses it. */
  private refreshTabs(): void {
    const [known, present] = [this.knownTexts, this.work.texts]
      .map(texts => Object.keys(texts).map(name => SKELETON + name)) as [string[], string[]];
    const arrived = present.filter(path => !known.includes(path));
    const removed = known.filter(path => !present.includes(path));
    if (arrived.length + removed.length === 0) return;
    this.tabs = [...new Set([...this.tabs, ...arrived])].filter(path => !removed.includes(path));
    this.drawTabs();
  }

  private drawTabs(): void {
    byId('tabs').replaceChildren(...this.tabs.map(tab => this.createTab(tab)));
  }

  /** A closed file needs each replacement too, so that one Ctrl+Z takes exactly one back. */
  private refreshClosedFiles(): void {
    const {knownTexts} = this;
    this.knownTexts = this.work.texts;
    for (const [name, text] of Object.entries(this.knownTexts)) {
      const path = SKELETON + name;
      const before = knownTexts[name];
      if (text === before || path === this.path) continue;
      const state = this.statesByPath.get(path) ?? this.createState(path, before ?? text);
      this.statesByPath.set(path, replaceText(state, text)?.state ?? state);
    }
  }

  private scrollTo(position: number, y: 'start' | 'nearest'): void {
    const {view} = this;
    const within = Math.min(position, view.state.doc.length);
    view.dispatch({effects: EditorView.scrollIntoView(within, {y})});
    // The editor scrolls at the next frame, or as soon as its layout is read.
    view.coordsAtPos(within);
  }

  private scrollToCursor(): void {
    const {head} = this.view.state.selection.main;
    this.view.dispatch({effects: EditorView.scrollIntoView(head, {y: 'center'})});
  }

  private createTab(path: string): HTMLElement {
    const label = nameInSkeleton(path) ?? `${path.split('/').at(-1)} (read only)`;
    const tab = button(label, () => this.goTo(path), 'tab');
    tab.ariaCurrent = String(path === this.path);
    return tab;
  }

  private createState(path: string, doc: string): EditorState {
    const name = nameInSkeleton(path);
    const attributes = {'aria-label': path, 'aria-describedby': 'keys', tabindex: '0'};
    const extensions = [BASICS, EditorView.contentAttributes.of(attributes)];
    if (name === undefined) extensions.push(EditorState.readOnly.of(true));
    else extensions.push(this.saveEdits(name));
    extensions.push(this.marks.extensionFor(path));
    if (name?.endsWith('.ts')) extensions.push(this.types.extensionFor(name));
    return EditorState.create({doc, extensions});
  }

  private saveEdits(name: string): Extension {
    return EditorView.updateListener.of(({docChanged, transactions, state}) => {
      const isRemote = transactions.some(change => change.annotation(Transaction.remote));
      if (docChanged && !isRemote) this.work.edit(name, state.doc.toString());
    });
  }
}

/** Returns undefined if the state has this text already. */
function replaceText(state: EditorState, text: string): Transaction | undefined {
  const insert = state.toText(text);
  if (insert.eq(state.doc)) return undefined;
  return state.update({
    changes: {from: 0, to: state.doc.length, insert},
    selection: {anchor: Math.min(state.selection.main.head, insert.length)},
    annotations: [Transaction.remote.of(true), isolateHistory.of('full')],
  });
}

function nameInSkeleton(path: string): string | undefined {
  return path.startsWith(SKELETON) ? path.slice(SKELETON.length) : undefined;
}
