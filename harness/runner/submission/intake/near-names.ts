/**
 * Names that systems, browsers and people make of a lab's file: 'log (1).ts', 'Log.ts',
 * 'log - Copy.ts', 'log.ts.txt'.
 *
 * Such a name is read as the lab's file plus marks: a number, a word for "copy", another ending.
 * Promises: a name with any other word in it is no near name: it may be a file of the student's own
 * ('log-tools.ts'); backups ('log.ts.bak', '.log.ts.swp') stand for nothing.
 * Read next: lab-names.ts, which chooses among near names.
 */

export interface NearName {
  /** Small letters and digits alone: 'logtest' for 'log.test.ts'. */
  readonly key: string;
  /** The parts from which a key is joined. */
  readonly words: readonly string[];
  /** 2 for 'log (2).ts', 1 for a copy without a number, 0 for 'Log.ts'. */
  readonly copyNumber: number;
}

/** Marks in scripts that write no spaces around them. */
const JOINED_COPIES = /的?副本|拷贝|の?コピー|의? ?복사본/g;
/** "Copy" as Windows, macOS and Linux call it, without accents. */
const COPIES = new Set(['copy', 'copia', 'copie', 'kopie', 'kopia', 'kopi', 'kopio', 'kopiya',
  'kopija', 'kopya', 'masolat', 'копия', 'копія', 'αντιγραφο', 'duplicate']);
/** 'Copy of log.ts', 'Kopie von log.ts'. */
const LINKS = new Set(['of', 'von', 'de', 'van', 'di', 'av', 'af', 'z', 'от']);
/** Words that people add to a file when they hand it in. */
const VERSIONS = /^(?:final|new|fixed|corrected|updated|latest|version|ver|v\d*)$/;
/** Endings that a system may put behind '.ts'. */
const ENDINGS = new Set(['txt', 'text', 'ts', 'download']);
/** Most files of a kit with its packages are no code, and cost nothing. */
const MAY_BE_CODE = /ts|[^\x00-\x7f]/i;
const CODE = /^(.*?)[\s._]+ts(?![\p{L}\p{N}])(.*)$/su;
const CONFLICT = /\.sync-conflict-[\w-]+/g;
/** '(another copy)', "(Ada's conflicted copy 2026-11-03)". */
const BRACKETS = /[([{]([^)\]}]*)[)\]}]/g;
const NO_FILE = /^[.#]|^~\$|~$|#$/;

/** Canvas puts this before the endings from the ninth upload of a name on. */
export const UUID_MARK = /-[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}(?=\.)/gi;
/** Canvas and browsers tell a second file of one name by such a mark: '-1', ' (1)', '_1_'. */
export const UPLOAD_MARK =
  new RegExp(`${UUID_MARK.source}|(?:-\\d+|[ +_]?[(_]\\d+[)_])(?=\\.)`, 'gi');

/** Undefined if the name is none of TypeScript code. */
export function nearName(file: string): NearName | undefined {
  if (!MAY_BE_CODE.test(file)) return undefined;
  const name = plainLetters(file);
  const [, stem, rest] = CODE.exec(name) ?? [];
  if (stem === undefined || rest === undefined || NO_FILE.test(name)) return undefined;
  const behind = wordsIn(rest);
  if (behind.others.some(word => !ENDINGS.has(word))) return undefined;
  const {others, copyNumber} = wordsIn(stem);
  return {words: others, key: others.join(''), copyNumber: Math.max(copyNumber, behind.copyNumber)};
}

/** Whether words that stand together are the lab's: 'ada_log.ts' for 'log.ts'. */
export function holdsWordsOf(lab: NearName, {words}: NearName): boolean {
  return words.some((_, from) => words.slice(from).some((__, n) =>
    words.slice(from, from + n + 1).join('') === lab.key));
}

/** One key for 'tests/', 'Tests' and 'tests (1)'. */
export function nearFolder(name: string): string {
  return wordsIn(plainLetters(name)).others.join('');
}

/** Whether it may be code, by any of the names above. */
export function isNearCode(file: string): boolean {
  return nearName(file.slice(file.lastIndexOf('/') + 1)) !== undefined;
}

/** Small letters without accents, full-width forms, percent signs and invisible characters. */
function plainLetters(file: string): string {
  return withoutPercents(file).normalize('NFKC').replace(JOINED_COPIES, ' copy ')
    .normalize('NFD').replace(/[\p{Mn}\p{Cf}]/gu, '').normalize('NFC').toLowerCase().trim()
    .replace(CONFLICT, ' copy').replace(UUID_MARK, ' copy');
}

export function withoutPercents(name: string): string {
  try {
    return decodeURIComponent(name);
  } catch {
    return name;
  }
}

/** The words of a part of a name, without the marks of copies. */
function wordsIn(part: string): {readonly others: readonly string[]; readonly copyNumber: number} {
  const unbracketed = part.replace(BRACKETS, (all, inside: string) =>
    (split(inside).some(word => COPIES.has(word)) ? ` copy ${lastNumber(inside)} ` : ` ${all} `));
  const words = split(unbracketed);
  const isCopy = words.some(word => COPIES.has(word));
  const others = words.filter(word => !COPIES.has(word) && !VERSIONS.test(word) &&
    !/^\d+$/.test(word) && !(isCopy && LINKS.has(word)));
  const joined = /^(\p{L}+)(\d+)$/u.exec(others.at(-1) ?? '');
  const number = Number(joined?.[2] ?? lastNumber(unbracketed));
  return {
    others: joined === null ? others : [...others.slice(0, -1), joined[1]!],
    copyNumber: number > 0 ? number : Number(words.length > others.length),
  };
}

function split(text: string): readonly string[] {
  return text.split(/[^\p{L}\p{N}]+/u).filter(word => word !== '');
}

/** '' for none. */
function lastNumber(text: string): string {
  return /(\d+)\D*$/.exec(text)?.[1] ?? '';
}
