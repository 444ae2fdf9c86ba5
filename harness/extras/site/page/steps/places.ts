/**
 * Remembers where a student was in each lab, so that a reload or a later visit returns there.
 *
 * Read next: navigation.ts.
 */
import {byId} from '../../../../tutor/player/page/elements';
import type {SiteUnit} from '../../site-data';
import type {Editor, EditorPlace} from '../editor';
import {showPane, shownPane} from '../panes';
import type {Pane} from '../panes';
import {LAST_LAB, LAST_SCREEN} from '../site-storage';
import type {SiteStorage} from '../site-storage';
import type {Screen} from './screens';

const VIEW = 'view';

/** The state of the panes when the page was left. */
interface View {
  readonly address: string;
  readonly pane: Pane;
  readonly scrollTop: number;
  readonly openFolds: readonly boolean[];
  readonly editor: EditorPlace;
}

export class Places {
  constructor(private readonly storage: SiteStorage, private readonly editor: Editor) {}

  get lastLab(): string | undefined {
    return this.storage.read(LAST_LAB);
  }

  lastScreenOf(unit: SiteUnit): string | undefined {
    return this.storage.read(LAST_SCREEN + unit.id);
  }

  remember({unit, name}: Screen): void {
    this.storage.write(LAST_LAB, unit.id);
    this.storage.write(LAST_SCREEN + unit.id, name);
  }

  /** Restores the last view if it is of this address, and saves it whenever the page hides. */
  async resume(): Promise<void> {
    addEventListener('pagehide', () => this.saveView());
    document.addEventListener('visibilitychange', () => this.saveView());
    const view = this.storage.read<Partial<View>>(VIEW);
    if (view?.address !== location.hash) return;
    showPane(view.pane ?? 'text');
    for (const [n, fold] of listFolds().entries()) fold.open = view.openFolds?.[n] === true;
    byId('reading').scrollTop = view.scrollTop ?? 0;
    if (view.editor !== undefined) await this.editor.showPlace(view.editor);
  }

  private saveView(): void {
    this.storage.write(VIEW, {
      address: location.hash,
      pane: shownPane(),
      scrollTop: byId('reading').scrollTop,
      openFolds: listFolds().map(fold => fold.open),
      editor: this.editor.place,
    } satisfies View);
  }
}

function listFolds(): readonly HTMLDetailsElement[] {
  return [...byId('page').querySelectorAll('details')];
}
