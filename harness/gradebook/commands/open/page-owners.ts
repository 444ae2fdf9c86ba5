/**
 * Finds the student whom the address of a page means. A grading may rename her page.
 *
 * Promises: every link that this command has served keeps leading to its student.
 * Read next: marking-server.ts; marking/browser/addresses.ts.
 */
import type {MarkedLab} from '../../marking/edits/marked-lab';
import type {SubjectKey} from '../../marking/edits/protocol';

export interface OwnedPage {
  readonly key: SubjectKey;
  /** The name that the student's pages have now. */
  readonly file: string;
}

export class PageOwners {
  private readonly keysByFile = new Map<string, SubjectKey>();

  remember(marked: MarkedLab): void {
    for (const student of marked.students()) {
      const file = marked.pagesByGrade().get(student.grade);
      if (file !== undefined) this.keysByFile.set(file, marked.ownerOfStudent(student).key);
    }
  }

  /** @param named the student whom the address names, who counts more than its file. */
  find(marked: MarkedLab, file: string, named: SubjectKey | null): OwnedPage | undefined {
    const {key, student} = marked.find(named ?? this.keysByFile.get(file) ?? '') ?? {};
    const current = student && marked.pagesByGrade().get(student.grade);
    return key === undefined || current === undefined ? undefined : {key, file: current};
  }
}
