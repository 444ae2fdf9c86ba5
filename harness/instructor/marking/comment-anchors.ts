/**
 * Looks up the lines of code that a comment names, in the files that its author has read.
 *
 * Read next: points/staff-comments.ts, which decides whether an anchor still holds.
 */
import type {GradedTexts} from '../../submission/checksum';
import {counted} from '../../world/text-layout';
import type {CommentAnchor} from '../journal/acts';
import {digestOfFile} from '../points/staff-comments';
import type {CellVersion} from '../points/staff-marks';
import {findNamedLines, splitComments} from '../points/staff-text';
import type {NamedLine} from '../points/staff-text';

export interface MarkedCode {
  /** Empty if the student had no graded submission. */
  readonly checksum: string;
  /** The checksum of the submission that counts now. */
  readonly currentChecksum: string;
  readFiles(checksum: string): GradedTexts | undefined;
}

export interface AnchoredText {
  readonly anchors: readonly CommentAnchor[];
  /** Each says why a named line is not the comment's place: 'log.ts:900 does not exist, …'. */
  readonly warnings: readonly string[];
}

const SPACED_LINE = /([\w/-]+\.ts)(?: :|: | : )(\d+)/g;

/** @param earlier the cell before this edit. Its unchanged comments stay with their own code. */
export function anchorComments(
  text: string, code: MarkedCode, earlier?: CellVersion,
): AnchoredText {
  const earlierComments = splitComments(earlier?.value ?? '');
  const anchors: CommentAnchor[] = [];
  const warnings: string[] = [];
  for (const [index, comment] of splitComments(text).entries()) {
    const kept = earlier?.anchors?.find(anchor => earlierComments[anchor.index] === comment);
    if (kept !== undefined) {
      anchors.push({...kept, index});
      continue;
    }
    const found = findNamedLines(comment).map(named => lookUpLine(named, code));
    warnings.push(...found.flatMap(({warning}) => warning ?? []));
    for (const [written, file, line] of found.length === 0 ? comment.matchAll(SPACED_LINE) : []) {
      warnings.push(`"${written}" names a line only without the space, as ${file}:${line}`);
    }
    const place = found.find(result => result.place !== undefined)?.place;
    if (place !== undefined) anchors.push({index, ...place});
  }
  return {anchors, warnings};
}

interface LookedUpLine {
  readonly place?: Omit<CommentAnchor, 'index'>;
  readonly warning?: string;
}

function lookUpLine(named: NamedLine, code: MarkedCode): LookedUpLine {
  const {checksum, currentChecksum, readFiles} = code;
  const {line} = named;
  const name = `${named.file}:${line}`;
  if (checksum === '') return {warning: `${name} does not exist, because nothing was graded`};
  const files = readFiles(checksum);
  if (files === undefined) {
    return {warning: `${name} cannot be looked up, because hand-ins/${checksum} is missing`};
  }
  const file = chooseFile([...files.keys()], named.file);
  if (file === undefined) {
    return {warning: `${name} does not exist, because the submission has no such file`};
  }
  const bytes = files.get(file)!;
  const lineCount = String(bytes).replace(/\n$/, '').split('\n').length;
  if (line < 1 || line > lineCount) {
    return {warning: `${name} does not exist, because the file has ${counted(lineCount, 'line')}`};
  }
  const place = {file, line, checksum, fileDigest: digestOfFile(bytes)};
  if (readFiles(currentChecksum)?.get(file)?.equals(bytes) === true) return {place};
  return {place, warning: `${name} is in a file that has changed since the sheet was written`};
}

/** A name may lack its folder, or have the one that failures print. */
function chooseFile(files: readonly string[], written: string): string | undefined {
  const name = written.replace(/^(?:\.\/)?(?:skeleton\/)?/, '');
  if (files.includes(name)) return name;
  const ending = `/${name.toLowerCase()}`;
  const fitting = files.filter(file => `/${file.toLowerCase()}`.endsWith(ending));
  return fitting.length === 1 ? fitting[0] : undefined;
}
