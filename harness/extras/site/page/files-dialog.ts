/**
 * The dialog "Files": all files, a new one, and a zip or folder to open.
 *
 * Read next: saved-work.ts; open-work.ts.
 */
import {
  button, closeDialog, makeTag, reportFailure, showDialog,
} from '../../../tutor/player/page/elements';
import {whyNameIsUngraded, whyRefused} from '../../../scenario/course/names-and-sizes';
import type {StartData} from '../site-data';
import {SKELETON} from './editor';
import type {Editor} from './editor';
import {drawOpenButtons} from './open-work';
import {loadPiece} from './pieces';
import type {SavedWork} from './saved-work';

export class FilesDialog {
  constructor(
    private readonly site: StartData,
    private readonly work: SavedWork,
    private readonly editor: Editor,
  ) {}

  show(): void {
    const {texts, given} = this.work;
    const own = Object.keys(texts).sort().map(name =>
      button(name, () => this.open(SKELETON + name), texts[name] === given[name] ? '' : 'edited'));
    showDialog('Files',
      makeTag('div', {className: 'file-list', translate: false}, ...own),
      this.kitFiles(),
      makeTag('div', {className: 'row file-actions'},
        this.newFileForm(), drawOpenButtons(this.work), this.resetButton()));
  }

  private open(path: string): void {
    closeDialog();
    reportFailure(this.editor.goTo(path));
  }

  private replace(name: string, text: string | undefined): void {
    this.work.replace(name, text);
    closeDialog();
    if (text !== undefined) this.open(SKELETON + name);
  }

  private kitFiles(): HTMLElement {
    const list = makeTag('div', {className: 'file-list', translate: false});
    const fill = async (): Promise<void> => {
      const paths = Object.keys((await loadPiece('library')).sources);
      list.replaceChildren(...paths.map(path => button(path, () => this.open(path))));
    };
    return makeTag('details', {ontoggle: () => reportFailure(fill())},
      makeTag('summary', {className: 'work-note'}, 'Given code and tests, to read'), list);
  }

  private newFileForm(): HTMLElement {
    const input = makeTag('input', {placeholder: 'tools.ts', required: true, translate: false});
    input.oninput = () => {
      const reason = this.whyNotNew(input.value.trim());
      input.setCustomValidity(reason === undefined ? '' : `Choose another name: ${reason}.`);
    };
    const onsubmit = (event: Event): void => {
      event.preventDefault();
      this.replace(input.value.trim().normalize('NFC'), '');
    };
    return makeTag('form', {className: 'row', onsubmit},
      makeTag('label', {}, 'New file ', input), makeTag('button', {}, 'Add'));
  }

  private whyNotNew(newName: string): string | undefined {
    const names = Object.keys(this.work.texts);
    if (names.includes(newName)) return `you already have a file named ${newName}`;
    return whyNameIsUngraded(newName, this.site.gradedNames) ??
      whyRefused([...names, newName].map(name => ({name, bytes: 0})));
  }

  private resetButton(): HTMLElement | '' {
    const {name} = this.editor;
    if (name === undefined) return '';
    const fileName = makeTag('span', {translate: false}, name);
    const label = name in this.work.given ? ['Start ', fileName, ' again'] : ['Remove ', fileName];
    return makeTag('button', {onclick: () => this.replace(name, undefined)}, ...label);
  }
}
