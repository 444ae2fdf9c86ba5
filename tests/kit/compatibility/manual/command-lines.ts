/**
 * Finds the command lines of the manuals: in blocks, in sentences, and in scripts and workflows.
 *
 * Read next: command-lines.long.spec.ts.
 */
import YAML from 'yaml';
import {root} from '../../../../harness/host/register.js';
import {computedOnce} from '../../../../harness/system/computed-once';
import {scriptsIn} from '../taken-lines';
import {distinct, isMarkdown, manualFiles} from './pages';
import type {Excerpt} from './pages';
import {blocksOfKind, inlineCode, typedLines} from './snippets';

export interface CommandLine extends Excerpt {
  /** A sentence may name a command without its arguments, and a script has variables. */
  readonly source: 'block' | 'sentence' | 'script';
}

const CALL = /(?:\b(?:npm|npx|node) |(?<=^|`)flotilla )(?:(?! [|&>]| :::)[^`\n])*/gm;
const PROGRAM_PATH = /(?:node |"\$\(command -v node\)" )"?\S*harness\/cli\/flotilla\.js"?/g;
/** A script passes further options on in these. */
const FURTHER_OPTIONS = / ("?\$\{\w+\[@\]\S*|"\$\{?@\S*|\$\{?\w*OPTIONS\S*)/g;
const NPM_COMMANDS = ['ci', 'install', 'pack'];

export const commandLines = computedOnce(async (): Promise<readonly CommandLine[]> => {
  const sessions = await blocksOfKind('session');
  const spans = await inlineCode();
  const files = await manualFiles();
  const scripts = files.filter(page => !isMarkdown(page) && !page.file.endsWith('.json'));
  return distinct([
    ...sessions.flatMap(typedLines).flatMap(line => callsIn(line, 'block')),
    ...spans.flatMap(span => callsIn(span, 'sentence')),
    ...scripts.flatMap(script => callsIn({...script, text: shellText(script)}, 'script')),
  ]);
});

function callsIn(excerpt: Excerpt, source: CommandLine['source']): readonly CommandLine[] {
  const calls = excerpt.text.replace(PROGRAM_PATH, 'npx flotilla').match(CALL) ?? [];
  // A call may be in parentheses.
  return calls.map(call => ({...excerpt, source, text: call.replace(/^([^(]*)\).*/, '$1')}));
}

function shellText({file, text}: Excerpt): string {
  let lines = [text];
  if (/\.ya?ml$/.test(file)) {
    const comments = text.match(/^#.*/gm) ?? [];
    lines = [...comments, ...textsIn(YAML.parse(text))];
  } else if (!/(\.sh|\/Dockerfile)$/.test(file)) {
    throw new Error(`no test can read ${file}`);
  }
  return lines.join('\n')
    .replace(/ *\\\n */g, ' ')
    .replace(/\$\{\{.*?\}\}/g, '$VALUE')
    .replace(FURTHER_OPTIONS, '');
}

/** A list of words counts as one text, because Kubernetes writes a command that way. */
function textsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [String(value)];
  if (Array.isArray(value) && typeof value[0] === 'string') return [value.join(' ')];
  return Object.values(value).flatMap(textsIn);
}

/** A quoted text is one word, and so is a placeholder such as `<folder or archive>`. */
export function splitWords(line: string): readonly string[] {
  const matches = line.matchAll(/"([^"]*)"|<[^>]*>\S*|\S+/g);
  return Array.from(matches, ([word, quoted]) => quoted ?? word);
}

export function hasPlaceholder(text: string): boolean {
  return /[<…$]|\b(X|N|FOLDER|FILE|ADDRESS|COMMIT)\b/.test(text);
}

/**
 * Returns the words that `flotilla` gets from a line, or undefined if the line does not call it.
 * @throws Error if package.json lacks the script that the line names.
 */
export function flotillaWords(line: string): readonly string[] | undefined {
  const [program, ...words] = splitWords(line.replace(/^(\w+=\S+ )*(npx )?/, ''));
  if (program === 'flotilla') return words;
  if (program !== 'npm') return undefined;
  const [script, ...rest] = words[0] === 'run' ? words.slice(1) : words;
  if (script === undefined || hasPlaceholder(script)) return undefined;
  if (NPM_COMMANDS.includes(script)) return undefined;
  const command = scriptsIn(root)[script];
  if (command === undefined) throw new Error(`package.json has no script "${script}"`);
  if (command === '') return undefined;
  return [...splitWords(command), ...rest.filter(word => word !== '--')];
}
