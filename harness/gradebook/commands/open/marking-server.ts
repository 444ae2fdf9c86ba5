/**
 * Answers the requests of a lab that is open for marking: its pages, its marks, and saves.
 *
 * Promises: it serves only pages that it draws, and never a file. If the course cannot be read or
 * written, the marker gets one sentence.
 * Read next: tutor/play/keyed-server.ts, which lets only the marker in; marking/edits/protocol.ts.
 */
import {setTimeout as wait} from 'node:timers/promises';
import {withoutPercents} from '../../../runner/submission/intake/near-names';
import {FolderInUse} from '../../../system/folder-lock';
import {WrongUse} from '../../../system/wrong-use';
import {errorAnswer, KeyedServer, leadTo} from '../../../tutor/play/keyed-server';
import type {Answer, KeyedRequest} from '../../../tutor/play/keyed-server';
import {listCodeChanges} from '../../marking/edits/code-changes';
import {describeLab, describeMarks} from '../../marking/edits/lab-marking';
import {MarkedLab} from '../../marking/edits/marked-lab';
import {MARKING_PATHS} from '../../marking/edits/protocol';
import type {EditAnswer, ServedLab} from '../../marking/edits/protocol';
import {fileNamesOf} from '../../reports/html/file-names';
import type {CourseState, LiveCourse} from './live-course';
import {PageOwners} from './page-owners';
import {servedPages} from './served-pages';
import type {DrawPage} from './served-pages';

/** Most commands hold a lock for less than a second, so a save tries for that long. */
const SAVE_TRIES = 10;
const PAUSE_MS = 100;
const CONFLICT = 409;
const BUSY = 'Another command is writing to the course, so save again when it has finished.';
const STUDENT_PAGE = /^(report\/submissions|feedback)\/([^/]+)\.html$/;
const ERRORS_OF_FOLDER = ['WrongUse', 'CannotWrite', 'UnusableFile'];

export class MarkingServer extends KeyedServer {
  /** An edit has up to four texts of 10,000 characters, and JSON may take six bytes for each. */
  protected readonly bodyBytesMax = 300_000;
  private readonly pagesByState = new WeakMap<CourseState, DrawPage>();
  private readonly owners = new PageOwners();

  constructor(private readonly live: LiveCourse) {
    super();
  }

  /** Draws one student's page, because that loads the parsers and the script. @throws WrongUse */
  prepare(): void {
    const {grades} = this.readGraded().grades;
    const files = fileNamesOf(grades.map(({submission}) => submission));
    const position = grades.findIndex(({labs}) => labs.length > 0);
    this.readPages()(`report/submissions/${files[Math.max(position, 0)]}.html`);
  }

  protected async respond(request: KeyedRequest): Promise<Answer | undefined> {
    const {method, page, body} = request;
    if (method === 'POST' && `/${page}` === MARKING_PATHS.save) {
      return jsonAnswer(await this.save(parseEdit(body)));
    }
    try {
      return method === 'GET' ? this.answerGet(request) : undefined;
    } catch (error) {
      return errorAnswer(CONFLICT, describeError(error));
    }
  }

  private answerGet({page, query}: KeyedRequest): Answer | undefined {
    switch (`/${page}`) {
      case '/': return leadTo(this.classPage());
      case MARKING_PATHS.lab: {
        const {revision} = this.live.read();
        return jsonAnswer({...describeLab(this.live.source()), revision} satisfies ServedLab);
      }
      case MARKING_PATHS.subject: {
        const marks = describeMarks(this.live.source(), query.get('key') ?? '');
        return marks && jsonAnswer(marks);
      }
      case MARKING_PATHS.changes:
        return jsonAnswer(listCodeChanges(this.live.source(), query.get('key') ?? ''));
      default: return this.answerPage(withoutPercents(page), query.get('student'));
    }
  }

  private answerPage(name: string, student: string | null): Answer | undefined {
    const draw = this.readPages();
    const [, folder, file] = STUDENT_PAGE.exec(name) ?? [];
    const owned = file === undefined ? undefined
      : this.owners.find(new MarkedLab(this.live.source()), file, student);
    // The script could not tell whose page it is from an outdated name alone.
    if (owned !== undefined && owned.file !== file && student === null) {
      return leadTo(`${owned.file}.html?student=${encodeURIComponent(owned.key)}`);
    }
    const text = draw(owned === undefined ? name : `${folder}/${owned.file}.html`);
    return text === undefined ? undefined : {type: 'html', text, hasOwnPolicy: true};
  }

  private async save(edit: unknown): Promise<EditAnswer> {
    for (let tries = 1; ; tries++) {
      try {
        this.readGraded();
        return this.live.save(edit);
      } catch (error) {
        const isBusy = error instanceof FolderInUse;
        if (!isBusy) return {outcome: 'refused', text: describeError(error)};
        if (tries === SAVE_TRIES) return {outcome: 'refused', text: BUSY};
        await wait(PAUSE_MS);
      }
    }
  }

  private readPages(): DrawPage {
    const state = this.readGraded();
    if (!this.pagesByState.has(state)) {
      this.pagesByState.set(state, servedPages(state, this.live.lab));
      this.owners.remember(new MarkedLab(this.live.source()));
    }
    return this.pagesByState.get(state)!;
  }

  /** `course undo` can take the grading back at any time. @throws WrongUse */
  private readGraded(): CourseState {
    const state = this.live.read();
    const {lab} = this.live;
    const isGraded = state.grades.grades.some(({labs, refusals = []}) =>
      [...labs, ...refusals].some(own => own.lab === lab));
    if (isGraded) return state;
    throw new WrongUse(`lab ${lab} is not graded yet: run course grade ${lab} first`);
  }

  private classPage(): string {
    return `report/lab-${this.live.lab}.html`;
  }
}

function jsonAnswer(value: unknown): Answer {
  return {type: 'json', text: JSON.stringify(value)};
}

/** Returns undefined for a body that is not JSON, which a save refuses like any other non-edit. */
function parseEdit(body: string): unknown {
  try {
    return JSON.parse(body);
  } catch {
    return undefined;
  }
}

/** @throws the error itself if it is a bug of the kit. */
function describeError(error: unknown): string {
  if (!(error instanceof Error) || !ERRORS_OF_FOLDER.includes(error.name)) throw error;
  return `The course cannot be marked now: ${error.message}.`;
}
