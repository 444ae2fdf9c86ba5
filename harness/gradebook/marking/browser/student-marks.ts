/**
 * Lays out one student's entries: the points, the rubric, the general comments and those at lines.
 *
 * Promises: a comment whose line is not on the page is shown with the general comments.
 * Read next: entry-list.ts; code-lines.ts; student-page.ts.
 */
import type {Entry, EntryAddress} from '../edits/protocol';
import {CodeLines} from './code-lines';
import {actButton, textTag, reveal} from './elements';
import {adjustmentFields, columnFields, commentFields} from './entry-fields';
import {EntryList} from './entry-list';
import type {EntryLayout} from './entry-list';
import type {RubricList} from './rubric-list';
import type {Session} from './session';

export class StudentMarks {
  readonly element: HTMLElement;
  readonly lines: CodeLines | undefined;
  private readonly editors: EntryList;
  private readonly points = textTag('div', {});
  private readonly comments = textTag('div', {});
  private readonly links = textTag('p', {className: 'line-links'});

  constructor(
    private readonly session: Session, private readonly rubric: RubricList,
    pane: HTMLElement | undefined,
  ) {
    const {key: subject, label} = session.marks!;
    const adder = actButton('Write a general comment', () => this.beginComment(), 'new-comment');
    this.element =
      textTag('div', {}, this.points, rubric.element, this.comments, adder, this.links);
    this.lines = pane && new CodeLines(pane, place => this.editors.begin({kind: 'line', ...place}));
    this.editors = new EntryList({
      session, subject, label,
      listEntries: () => this.listEntries(),
      layOut: address => this.layOut(address),
    });
    session.follow(() => this.drawLinks());
  }

  /** Opens the lab's first column, or else the adjustment. A slip must not replace a midterm. */
  openMark(): void {
    const own = this.session.lab.columns.find(({isShared}) => !isShared);
    this.editors.open(own === undefined ? {kind: 'adjustment'} : {kind: 'column', name: own.name});
  }

  openAdjustment(): void {
    this.editors.open({kind: 'adjustment'});
  }

  beginComment(): void {
    this.editors.begin({kind: 'comment'});
  }

  /** An item that is at no line shows only as a tick in the rubric. */
  private listEntries(): readonly Entry[] {
    return this.session.marks!.entries
      .filter(({address, item}) => item === undefined || address.kind !== 'comment');
  }

  private drawLinks(): void {
    const namesByLine = new Map<HTMLElement, string>();
    for (const {address} of this.listEntries()) {
      if (address.kind !== 'line') continue;
      const line = this.lines?.find(address);
      if (line !== undefined) namesByLine.set(line, `${address.file}:${address.line}`);
    }
    const links = [...namesByLine].flatMap(([line, name]) => {
      const show = (): void => {
        reveal(line);
        line.focus();
      };
      return [' ', actButton(name, show, 'link')];
    });
    const hint = this.lines === undefined ? '' : 'Click on a line of the code to comment on it.';
    this.links.replaceChildren(links.length === 0 ? hint : 'Comments in the code:', ...links);
  }

  private layOut(address: EntryAddress): EntryLayout | undefined {
    const {session} = this;
    const comment = (title: string): EntryLayout => ({
      parent: this.comments,
      fields: commentFields(title, session),
      openItem: item => this.rubric.edit(item),
    });
    switch (address.kind) {
      case 'comment': return comment('General comment');
      case 'former line':
        return comment(`Comment on ${address.file}:${address.line} of an earlier submission`);
      case 'line': {
        const line = this.lines?.find(address);
        line?.closest('details')?.setAttribute('open', '');
        const layout = comment(`Comment on ${address.file}:${address.line}`);
        return line === undefined ? layout : {...layout, parent: line, home: line};
      }
      case 'adjustment': return {parent: this.points, fields: adjustmentFields(session)};
      case 'column': {
        const column = session.lab.columns.find(({name}) => name === address.name);
        return column && {parent: this.points, fields: columnFields(column)};
      }
    }
  }
}
