/**
 * Finds text again that was copied: windows of tokens, whatever the layout, file names and quotes.
 *
 * A text is taken apart as it stands, so that code in comments, pages and strings counts too, and
 * TypeScript once more without types and comments, so that code that was compiled is still found.
 * Promises: what is told was compared token by token; a hash alone is not believed.
 * Read next: text-tokens.ts; leaks.ts, which says what must not be found where.
 */
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder} from '../host/folders.js';
import {cachedOnDisk} from '../host/register.js';
import {readKitFile} from '../parts/kit-files';
import {compileNatively} from '../system/native-compiler.js';
import {readTypeScriptVersion, requireTypeScript} from './lazy-typescript';
import {PlacesByHash} from './places-by-hash';
import {hashTokens, listTokens} from './text-tokens';

/** In tokens. A piece of code or text that long is not there by chance. */
export const WINDOW = 20;

export interface Found {
  /** Where it comes from: 'reference/log.ts'. */
  readonly source: string;
  /** The tokens, as one line. */
  readonly text: string;
}

interface Tokens {
  readonly text: string;
  /** Each token of the text has one. */
  readonly hashes: Int32Array;
}

/** A text is taken apart once, however often it is asked for. */
const tokensByText = new Map<string, Tokens>();
/** Code is also taken apart without its types and comments. */
const bareTokensByText = new Map<string, Tokens>();

export class TokenWindows {
  private readonly places = new PlacesByHash();
  /** Each text that was added, with its source and the place of its first token. */
  private readonly added: {readonly source: string; readonly tokens: Tokens; from: number}[] = [];

  /** Remembers every window of a file; what two have is told of the later one. */
  add(source: string, text: string): void {
    for (const tokens of waysToRead(source, text)) this.addTokens(source, tokens);
  }

  /**
   * Remembers the windows of a file as it is written, without those of its compiled form.
   * @param among keeps only these windows, because few in a large folder can matter.
   */
  addAsItStands(source: string, text: string, among?: TokenWindows): void {
    this.addTokens(source, tokensOf(text), among);
  }

  /** Forgets every window of a file: it may be found. */
  allow(source: string, text: string): void {
    for (const tokens of waysToRead(source, text)) {
      eachWindow(tokens, hash => this.places.delete(hash));
    }
  }

  /** The first piece of a file, of at least so many tokens, that is known; if any is. */
  findIn(source: string, text: string, least = WINDOW): Found | undefined {
    const found: Found[] = [];
    const run = {length: 0, end: -1};
    for (const tokens of waysToRead(source, text)) {
      eachWindow(tokens, (hash, at) => {
        const place = this.places.get(hash);
        if (place === undefined || found.length > 0) return;
        const there = this.windowAt(place);
        const hashes = there.tokens.hashes.subarray(there.at, there.at + WINDOW);
        if (!hashes.every((one, n) => one === tokens.hashes[at + n])) return;
        run.length = at === run.end + 1 ? run.length + 1 : WINDOW;
        run.end = at;
        if (run.length < least) return;
        const line = writeWindow(there.tokens, there.at);
        if (line === writeWindow(tokens, at)) found.push({source: there.source, text: line});
      });
    }
    return found[0];
  }

  private addTokens(source: string, tokens: Tokens, among?: TokenWindows): void {
    const last = this.added.at(-1);
    const from = last === undefined ? 0 : last.from + last.tokens.hashes.length;
    this.added.push({source, tokens, from});
    eachWindow(tokens, (hash, at) => {
      if (!among || among.places.get(hash) !== undefined) this.places.set(hash, from + at);
    });
  }

  private windowAt(place: number): {readonly source: string; readonly tokens: Tokens; at: number} {
    const {source, tokens, from} = this.added.findLast(one => one.from <= place)!;
    return {source, tokens, at: place - from};
  }
}

function writeWindow({text}: Tokens, at: number): string {
  return listTokens(text).slice(at, at + WINDOW).join(' ');
}

/** Files of one call of the compiler, which has a limit of time. */
const COMPILED_TOGETHER = 200;

/**
 * Takes many texts apart that will be asked for. Compiled together, they take a fraction of the
 * time that they take one by one. The compiled texts are kept in the kit's cache.
 */
export function readAhead(textsBySource: ReadonlyMap<string, string>): void {
  const code = [...textsBySource].filter(([source]) => isCode(source)).map(([, text]) => text);
  const texts = [...new Set(code)].filter(text => !bareTokensByText.has(text));
  const compiler = describeCompilers();
  let batch: ReadonlyMap<string, string> = new Map();
  let batchEnd = 0;
  for (const [n, text] of texts.entries()) {
    const bare = cachedOnDisk([compiler, text], () => {
      if (n >= batchEnd) {
        batchEnd = n + COMPILED_TOGETHER;
        // The compiler needs no names here, so each text is its own key.
        const sources = new Map(texts.slice(n, batchEnd).map(one => [one, one]));
        batch = compileNatively(sources, {isBare: true});
      }
      return batch.get(text) ?? compiled(text);
    });
    bareTokensByText.set(text, tokensOf(bare));
  }
}

/** This text changes whenever the same source might compile to other code. */
export function describeCompilers(): string {
  return [
    'bare code', readTypeScriptVersion(), readKitFile('harness/system/native-compiler.js'),
    fs.readFileSync(path.join(packageFolder('typescript-native'), 'package.json'), 'utf8'),
  ].join('\n');
}

/** As it stands, and if it is code, without types and comments. */
function waysToRead(source: string, text: string): readonly Tokens[] {
  if (!isCode(source)) return [tokensOf(text)];
  let bare = bareTokensByText.get(text);
  if (bare === undefined) bareTokensByText.set(text, bare = tokensOf(compiled(text)));
  return [tokensOf(text), bare];
}

/** Factors of two sums; each window's sum follows from that of the window before it. */
const FACTORS = [0x01000193, 0x5bd1e995] as const;
const FACTORS_OF_FIRST = FACTORS.map(factor =>
  Array.from({length: WINDOW}).reduce<number>(product => Math.imul(product, factor), 1));

/** Tells the hash of each window: 53 bits of the two sums, which JavaScript holds exactly. */
function eachWindow({hashes: tokens}: Tokens, tell: (hash: number, at: number) => void): void {
  const [factor, otherFactor] = FACTORS;
  const [first = 0, otherFirst = 0] = FACTORS_OF_FIRST;
  let high = 0;
  let low = 0;
  for (let end = 0; end < tokens.length; end++) {
    high = Math.imul(high, factor) + spread(tokens[end]!, 0x85ebca6b);
    low = Math.imul(low, otherFactor) + spread(tokens[end]!, 0xc2b2ae35);
    const at = end + 1 - WINDOW;
    if (at > 0) {
      high -= Math.imul(first, spread(tokens[at - 1]!, 0x85ebca6b));
      low -= Math.imul(otherFirst, spread(tokens[at - 1]!, 0xc2b2ae35));
    }
    high |= 0;
    low |= 0;
    if (at >= 0) tell((high >>> 0) * 2 ** 21 + (low >>> 11), at);
  }
}

/** Neighbouring numbers differ in all bits. */
function spread(token: number, factor: number): number {
  const product = Math.imul(token + 1, factor);
  return Math.imul(product ^ product >>> 15, factor);
}

function tokensOf(text: string): Tokens {
  let tokens = tokensByText.get(text);
  if (tokens === undefined) tokensByText.set(text, tokens = {text, hashes: hashTokens(text)});
  return tokens;
}

function isCode(file: string): boolean {
  return /\.[cm]?[jt]s$/.test(file);
}

function compiled(text: string): string {
  const ts = requireTypeScript();
  return ts.transpileModule(text, {
    compilerOptions: {
      target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.ESNext, removeComments: true,
    },
  }).outputText;
}
