/**
 * The state of one open page: what the command has said last, and which entries are being edited.
 *
 * Promises: an answer that was asked for before a save never replaces the result of that save.
 * The script leaves a page only when all of its text is saved. If that brings a warning, it stays
 * until the marker asks again.
 * Read next: entry-editor.ts; toolbar.ts.
 */
import type {
  Edit, EditAnswer, LabMarking, ListedStudent, Seen, SubjectKey, SubjectMarks,
} from '../edits/protocol';
import {BrowserStore} from './browser-store';
import type {HeldKeys} from './held-keys';
import {fetchLab, fetchSubject, sendEdit} from './requests';

export interface Unsaved {
  readonly isUnsaved: boolean;
  readonly draftId: string | undefined;
  /** Returns true if nothing is left to save. */
  save(): Promise<boolean>;
  /** Shows why it could not be saved. */
  showUnsaved(): void;
}

/** 'marks' follows a change of the course, 'sending' begins a save, and 'status' is other news. */
type Topic = 'marks' | 'sending' | 'status';

export class Session {
  readonly store: BrowserStore;
  readonly editors = new Set<Unsaved>();
  /** Says why the last request failed. It is empty if the command has answered. */
  trouble = '';
  /** Tells of the last save, until the marker types again. */
  news = '';
  isForGroup = false;
  /** The submission that the page was drawn from. Only a student's page has one. */
  checksum = '';
  private readonly events = new EventTarget();
  private readonly saveListeners: ((edit: Edit) => void)[] = [];
  private version = 0;
  /** Counts the warnings about the page's student. A mistake's notes only tell its reach. */
  private noteCount = 0;
  private shown: string;

  /** @param marks those of the page's student. Other pages have none. */
  constructor(
    public lab: LabMarking, public marks: SubjectMarks | undefined, readonly heldKeys: HeldKeys,
  ) {
    const course = document.querySelector('script[data-course]')!.getAttribute('data-course')!;
    this.store = new BrowserStore(course, lab.lab);
    this.shown = JSON.stringify([lab, marks]);
  }

  get hasUnsaved(): boolean {
    return [...this.editors].some(editor => editor.isUnsaved);
  }

  get student(): ListedStudent | undefined {
    return this.findStudent(this.marks?.key);
  }

  findStudent(key: SubjectKey | undefined): ListedStudent | undefined {
    return this.lab.students.find(student => student.key === key && student.file !== undefined);
  }

  /** Another submission may count by now than the one whose code is on the screen. */
  asSeenOnPage(seen: Seen): Seen {
    return {...seen, checksum: this.checksum};
  }

  on(topic: Topic, listener: () => void): void {
    this.events.addEventListener(topic, listener);
  }

  /** Draws a part of the page now, and again after each change of the marks. */
  follow(draw: () => void): void {
    draw();
    this.on('marks', draw);
  }

  /** The listener gets each edit of the page's student, once `marks` has its result. */
  followSaves(listener: (edit: Edit) => void): void {
    this.saveListeners.push(listener);
  }

  announce(news: string): void {
    this.news = news;
    this.events.dispatchEvent(new Event('status'));
  }

  /** Returns the text that it announces. */
  announceAnswer(answer: EditAnswer | undefined, success = 'Saved.'): string {
    if (answer?.outcome === 'saved') this.announce([success, ...answer.notes].join(' '));
    else this.announce(`Not saved. ${answer?.text ?? ''}`);
    return this.news;
  }

  /** Returns undefined if the command did not answer. */
  async send(edit: Edit): Promise<EditAnswer | undefined> {
    this.events.dispatchEvent(new Event('sending'));
    const answer = await this.attempt(() => sendEdit({...edit, isForGroup: this.isForGroup}));
    if (answer === undefined) return undefined;
    if (answer.outcome !== 'refused' && answer.marks.key === this.marks?.key) {
      this.marks = answer.marks;
      if (answer.outcome === 'saved') {
        this.noteCount += answer.notes.length;
        for (const listener of this.saveListeners) listener(edit);
      }
    }
    this.shown = '';
    void this.refresh();
    return answer;
  }

  async refresh(): Promise<void> {
    const version = ++this.version;
    const key = this.marks?.key;
    const state = await this.attempt(() =>
      Promise.all([fetchLab(), key === undefined ? undefined : fetchSubject(key)]));
    if (state === undefined || version !== this.version) return;
    const text = JSON.stringify(state);
    if (text === this.shown) return;
    this.shown = text;
    [this.lab, this.marks] = state;
    this.events.dispatchEvent(new Event('marks'));
    this.announce(this.news);
  }

  /** Stops at the first entry that cannot be saved, and shows it. */
  private async saveAll(): Promise<boolean> {
    for (const editor of this.editors) {
      if (await editor.save()) continue;
      editor.showUnsaved();
      return false;
    }
    return true;
  }

  /**
   * Returns the address, or undefined if the page stays.
   * @param choose gives the address. It is called after saving, when the names of pages are fresh.
   */
  async leave(choose: () => string | undefined): Promise<string | undefined> {
    const {noteCount} = this;
    if (!await this.saveAll() || this.noteCount > noteCount) return undefined;
    await this.refresh();
    await this.heldKeys.waitForPause();
    // The marker may have typed again meanwhile.
    if (this.trouble !== '' || this.hasUnsaved) return undefined;
    const address = choose();
    if (address !== undefined) location.assign(address);
    return address;
  }

  private async attempt<Answer>(request: () => Promise<Answer>): Promise<Answer | undefined> {
    try {
      const answer = await request();
      this.trouble = '';
      return answer;
    } catch (error) {
      this.trouble = (error as Error).message;
      return undefined;
    } finally {
      this.announce(this.news);
    }
  }
}
