/**
 * Digests the code that each step's tests can run, so that an edit elsewhere leaves the step done.
 *
 * A step can run all of its files, except the functions of later steps and what only those use.
 * Promises: uses are found by name, so in doubt a piece counts. A file is parsed once per change.
 * Read next: code-pieces.ts; progress/records.ts.
 */
import {hexDigest, path, scripts} from '../../host/surroundings';
import {DIGEST_LENGTH, KIT_TESTS} from '../progress/records';
import type {DigestsByFile, DigestsByFunction} from '../progress/records';
import {NO_STEP} from '../progress/units';
import type {Unit} from '../progress/units';
import type {CodePiece} from './code-pieces';

/** Change this text whenever code-pieces.ts splits a file differently. */
const CACHE_KEY = 'code pieces 1';

export interface Piece extends CodePiece {
  readonly file: string;
  /** False in a file that the student has added. */
  readonly isInLabFile: boolean;
  /** The step that asks for it. Helpers have none. */
  readonly askedAt: Position | undefined;
}

/** A run records a step's first digest. Its verdicts hold as long as that is among them. */
export type CodesByStep = ReadonlyMap<number, readonly string[]>;

interface Position {
  readonly unit: Unit;
  readonly step: number;
}

export class StepCode {
  private readonly codesByFiles = new Map<string, CodesByStep>();
  private readonly piecesByFile = new Map<string, readonly Piece[]>();

  /** @param units all units, in their order. */
  constructor(private readonly units: readonly Unit[], private readonly folder: string) {}

  /** Returns no digests if a file is missing or has a syntax error. */
  digestSteps(unit: Unit, files: DigestsByFile): CodesByStep {
    const key = JSON.stringify([unit.id, files]);
    const codes = this.codesByFiles.get(key) ?? this.computeCodes(unit, files);
    this.codesByFiles.set(key, codes);
    return codes;
  }

  /** Digests each function. With a step, it leaves out those that only later steps need. */
  digestFunctions(files: DigestsByFile, upTo?: Position): DigestsByFunction {
    const pieces = this.readAllPieces(files) ?? [];
    const wanted = upTo === undefined ? pieces
      : listCodeSoFar(findUses(pieces), other => this.isAfter(other, upTo));
    const digests: Record<string, string> = {};
    for (const [key, namesakes] of Map.groupBy(pieces, piece => functionKey(piece, pieces))) {
      if (!namesakes.some(piece => wanted.includes(piece))) continue;
      digests[key] = digestValues(namesakes.map(({digest}) => digest));
    }
    return digests;
  }

  /** Lists the functions that a step begins or extends, and their helpers, by their keys. */
  listFunctionsOfStep(files: DigestsByFile, {unit, step}: Position): readonly string[] {
    const pieces = this.readAllPieces(files) ?? [];
    const {functionsByStep, extendedByStep} = unit.part ?? unit.lab;
    const names = [...functionsByStep?.[step] ?? [], ...extendedByStep?.[step] ?? []];
    const workFiles = listWorkFiles(unit);
    const asked = pieces.filter(piece => workFiles.includes(piece.file) && isNamed(piece, names));
    const found = followUses(asked, findUses(pieces), ({askedAt}) => askedAt === undefined);
    return found.map(piece => functionKey(piece, pieces));
  }

  private isAfter(other: Position, {unit, step}: Position): boolean {
    if (other.unit === unit) return other.step > step;
    return this.units.indexOf(other.unit) > this.units.indexOf(unit);
  }

  /** Undefined if a file is missing or has a syntax error. */
  private readAllPieces(files: DigestsByFile): readonly Piece[] | undefined {
    const sources = Object.keys(files).filter(file => file !== KIT_TESTS && !isOwnTest(file));
    try {
      return sources.sort().flatMap(file => this.readPieces(file, files[file]!));
    } catch {
      return undefined;
    }
  }

  private computeCodes(unit: Unit, files: DigestsByFile): CodesByStep {
    const pieces = this.readAllPieces(files);
    if (pieces === undefined) return new Map();
    const usesByPiece = findUses(pieces);
    return new Map(listStepNumbers(unit).map(step => {
      const asked = (unit.part ?? unit.lab).functionsByStep?.[step];
      if (asked?.every(isOwnTest)) return [step, [digestOwnTests({unit, step}, files)]];
      const isLater = (other: Position): boolean => this.isAfter(other, {unit, step});
      return [step, digestReachedCode(usesByPiece, isLater, [step, files[KIT_TESTS]])];
    }));
  }

  private readPieces(file: string, textDigest: string): readonly Piece[] {
    const key = `${file} ${textDigest}`;
    let pieces = this.piecesByFile.get(key);
    if (pieces !== undefined) return pieces;
    const code = scripts.compile(path.join(this.folder, file));
    const text = scripts.cached([CACHE_KEY, code], () => {
      const {splitIntoPieces} = require('./code-pieces') as typeof import('./code-pieces');
      return JSON.stringify(splitIntoPieces(code));
    });
    const askers = this.units.filter(unit => listWorkFiles(unit).includes(file));
    pieces = (JSON.parse(text) as CodePiece[]).map(piece =>
      ({...piece, file, isInLabFile: askers.length > 0, askedAt: findAskingStep(piece, askers)}));
    this.piecesByFile.set(key, pieces);
    return pieces;
  }
}

/** A class's own piece has its constructor, and a run knows that function by this name. */
export function functionKey({file, name}: Piece, pieces: readonly Piece[]): string {
  const isClass = pieces.some(member => member.file === file && member.owner === name);
  return `${file} ${isClass ? 'constructor' : name}`;
}

function isNamed({name, owner}: CodePiece, asked: readonly string[]): boolean {
  const names = owner === undefined ? [name] : [name, owner, `${owner}.${name}`];
  return asked.some(word => names.includes(word));
}

function findAskingStep(piece: CodePiece, units: readonly Unit[]): Position | undefined {
  for (const unit of units) {
    const steps = Object.entries((unit.part ?? unit.lab).functionsByStep ?? {});
    const found = steps.find(([, asked]) => isNamed(piece, asked));
    if (found !== undefined) return {unit, step: Number(found[0])};
  }
  return undefined;
}

/** The steps of a program in another language depend on all of its files. */
export function digestProgramSteps(unit: Unit, files: DigestsByFile): CodesByStep {
  return new Map(listStepNumbers(unit).map(step => [step, [digestValues([step, files])]]));
}

/** Lists the files that a unit asks the student to write or to extend. */
export function listWorkFiles({lab, part}: Unit): readonly string[] {
  // All parts of a lab that is written from scratch work on the same server.
  if (part === undefined || lab.isFromScratch === true) return lab.files.map(({file}) => file);
  return [...part.files, ...part.goesOnIn ?? []];
}

/** A student's own tests run on the kit's code, so the lab's other files do not matter. */
function digestOwnTests({unit, step}: Position, files: DigestsByFile): string {
  const solutionFiles = listWorkFiles(unit).filter(file => !isOwnTest(file));
  const used = Object.entries(files).filter(([file]) => !solutionFiles.includes(file));
  return digestValues([step, used]);
}

/**
 * Returns a digest with and one without the later functions that a step's code mentions. If the
 * step passes while those are not written, it never calls them, and the second digest comes first.
 */
function digestReachedCode(
  usesByPiece: ReadonlyMap<Piece, readonly Piece[]>, isLater: (position: Position) => boolean,
  salt: readonly unknown[],
): readonly string[] {
  const pieces = [...usesByPiece.keys()];
  const isOfLaterStep = ({askedAt}: Piece): boolean => askedAt !== undefined && isLater(askedAt);
  const own = listCodeSoFar(usesByPiece, isLater);
  const whole = followUses(own, usesByPiece, () => true);
  const [ownDigest, wholeDigest] = [own, whole].map(reached =>
    digestValues([salt, reached.map(({file, owner, digest}) => [file, owner, digest])]));
  const mentioned = own.flatMap(piece => usesByPiece.get(piece)!).filter(isOfLaterStep);
  if (mentioned.every(piece => isUnwritten(piece, pieces))) return [ownDigest!, wholeDigest!];
  return [wholeDigest!, ownDigest!];
}

/** Lists the pieces that a step can run without going through a function of a later step. */
function listCodeSoFar(
  usesByPiece: ReadonlyMap<Piece, readonly Piece[]>, isLater: (position: Position) => boolean,
): readonly Piece[] {
  const entryPoints = findEntryPoints([...usesByPiece.keys()], isLater);
  return followUses(entryPoints, usesByPiece,
    ({askedAt}) => askedAt === undefined || !isLater(askedAt));
}

/** The pieces keep the order of their files. */
export function followUses(
  start: readonly Piece[], usesByPiece: ReadonlyMap<Piece, readonly Piece[]>,
  isFollowed: (piece: Piece) => boolean,
): readonly Piece[] {
  const reached = new Set(start);
  for (const piece of reached) {
    for (const used of usesByPiece.get(piece)!.filter(isFollowed)) reached.add(used);
  }
  return [...usesByPiece.keys()].filter(piece => reached.has(piece));
}

/** An export is a piece of its own, beside the function of the same name. */
function isUnwritten({file, name, owner}: Piece, pieces: readonly Piece[]): boolean {
  return pieces.some(piece =>
    piece.isUnwritten && piece.file === file && piece.name === name && piece.owner === owner);
}

/** Lists the pieces that run when a file loads, and those that the kit may call or read. */
function findEntryPoints(
  pieces: readonly Piece[], isLater: (position: Position) => boolean,
): readonly Piece[] {
  const asked = pieces.filter(({askedAt}) => askedAt !== undefined);
  const isFileOfLaterStep = (file: string): boolean => {
    const inFile = asked.filter(piece => piece.file === file);
    return inFile.length > 0 && inFile.every(({askedAt}) => isLater(askedAt!));
  };
  return pieces.filter(({name, kind, file, askedAt, isInLabFile}) => {
    if (name === '') return true;
    if (askedAt !== undefined) return !isLater(askedAt);
    return kind === 'export' && isInLabFile && !isFileOfLaterStep(file);
  });
}

export function findUses(pieces: readonly Piece[]): ReadonlyMap<Piece, readonly Piece[]> {
  const askedClasses = new Set(pieces.filter(({askedAt}) => askedAt).map(({owner}) => owner));
  const usesByPiece = new Map<Piece, readonly Piece[]>();
  for (const file of new Set(pieces.map(piece => piece.file))) {
    const files = withImportedFiles(file, pieces);
    const visible = pieces.filter(piece => files.has(piece.file));
    for (const user of pieces.filter(piece => piece.file === file)) {
      // Anyone who is given an object of a student's own class can use all of its members.
      const isOwnMember = (piece: Piece): boolean =>
        piece.file === file && piece.owner === user.name && !askedClasses.has(piece.owner);
      usesByPiece.set(user, visible.filter(piece => isOwnMember(piece) || mentions(user, piece)));
    }
  }
  return usesByPiece;
}

function mentions(user: Piece, {file, name, kind}: Piece): boolean {
  const {variables, properties} = user;
  if (kind === 'local') {
    // A method needs its class, and a class needs its constructor.
    return file === user.file && (user.name === name || user.owner === name ||
      variables.includes(name));
  }
  if (kind === 'export' && variables.includes('__exportStar')) return file !== user.file;
  // Destructuring reads a property without a dot.
  return properties.includes(name) || kind !== 'method' && variables.includes(name);
}

function withImportedFiles(start: string, pieces: readonly Piece[]): ReadonlySet<string> {
  const stemOf = (name: string): string => path.basename(name).replace(/\.[jt]s$/, '').normalize();
  const allFiles = new Set(pieces.map(({file}) => file));
  const files = new Set([start]);
  for (const file of files) {
    const stems = pieces.flatMap(piece => piece.file === file ? piece.imported ?? [] : [])
      .map(stemOf);
    for (const other of allFiles) {
      if (stems.includes(stemOf(other))) files.add(other);
    }
  }
  return files;
}

function listStepNumbers({steps}: Unit): readonly number[] {
  return steps.some(({greps}) => greps.length > 0) ? steps.map(({number}) => number) : [NO_STEP];
}

function isOwnTest(file: string): boolean {
  return file.startsWith('tests/');
}

function digestValues(values: readonly unknown[]): string {
  return hexDigest('sha1', [JSON.stringify(values)]).slice(0, DIGEST_LENGTH);
}
