/**
 * Lists what has changed in a student's code since their marks were given.
 *
 * Read next: doubts.ts, which asks whether to keep those marks.
 */
import {structuredPatch} from 'diff';
import {findLab} from '../../../scenario/labs';
import {entryFiles} from '../../../scenario/own-imports';
import {HIDDEN_CODE} from '../../reports/anonymous-grade';
import {isAnonymous} from '../../reports/anonymous-view';
import {findOutdatedIn} from './doubts';
import {MarkedLab} from './marked-lab';
import type {MarkingSource} from './marked-lab';
import {listFields} from './page-entries';
import type {CodeChange, SubjectKey} from './protocol';

/** The search for more differences than this would keep the command from answering. */
const CHANGED_LINES_MAX = 2000;

export function listCodeChanges(source: MarkingSource, key: SubjectKey): readonly CodeChange[] {
  const marked = new MarkedLab(source);
  const owner = marked.find(key);
  if (owner?.student === undefined) return [];
  if (isAnonymous(owner.student.grade)) return [makeNote(HIDDEN_CODE)];
  const checksums = new Set(listFields(marked, owner)
    .map(findOutdatedIn)
    .flatMap(mark => (mark?.cause === 'other submission' ? mark.basis.checksum! : [])));
  return [...checksums].flatMap(checksum => {
    const changes = compareSubmissions(marked, [checksum, owner.checksum]);
    if (checksums.size === 1) return changes;
    const since = checksum === '' ? 'nothing was graded' : `submission ${checksum}`;
    return [makeNote(`Since ${since}:`), ...changes];
  });
}

/** The lab's own files come first. */
function compareSubmissions(
  {readFiles, lab}: MarkedLab, checksums: readonly [string, string],
): readonly CodeChange[] {
  const missing = checksums.find(checksum => checksum !== '' && readFiles(checksum) === undefined);
  if (missing !== undefined) {
    return [makeNote(`The code cannot be compared, because hand-ins/${missing} is missing.`)];
  }
  const [before, now] =
    checksums.map(checksum => (checksum === '' ? undefined : readFiles(checksum)));
  const ownFiles = entryFiles(findLab(String(lab)));
  const files = new Set([...ownFiles, ...now?.keys() ?? [], ...before?.keys() ?? []]);
  const changes = [...files].flatMap(file =>
    compareFile(file, String(before?.get(file) ?? ''), String(now?.get(file) ?? '')));
  return changes.length > 0 ? changes : [makeNote('No line has changed.')];
}

function compareFile(file: string, before: string, now: string): readonly CodeChange[] {
  const options = {context: 2, maxEditLength: CHANGED_LINES_MAX, stripTrailingCr: true};
  const patch = structuredPatch('', '', before, now, '', '', options);
  if (patch === undefined) {
    const title = `${file} has too many changes to compare, so both versions are shown whole.`;
    const lines = [...signLines('-', before), ...signLines('+', now)];
    return [{title, lines, start: {before: 1, now: 1}}];
  }
  return patch.hunks.map(({oldStart, newStart, lines}) => ({
    title: `${file}:${newStart}`,
    lines: lines.filter(line => !line.startsWith('\\')),
    start: {before: oldStart, now: newStart},
  }));
}

function signLines(sign: '+' | '-', text: string): readonly string[] {
  if (text === '') return [];
  return text.replace(/\r?\n$/, '').split(/\r?\n/).map(line => sign + line);
}

function makeNote(title: string): CodeChange {
  return {title, lines: []};
}
