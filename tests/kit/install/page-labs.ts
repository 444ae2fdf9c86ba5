/**
 * Makes a lab of each version of docs/own-lab.md, and one more whose page has steps.
 *
 * Each gets a number and a name that are free, so that all fit into one kit.
 * Read next: own-lab.long.spec.ts.
 */
import {allLabs} from '../../../harness/scenario/labs';
import type {Excerpt} from '../compatibility/manual/pages';
import {
  OWN_LAB_PAGE, kindOfBlock, snippetsOn, typedLines, versionsOfPage,
} from '../compatibility/manual/snippets';

export interface PageLab extends Excerpt {
  readonly number: number;
  readonly name: string;
  readonly textsByFile: ReadonlyMap<string, string>;
  readonly policy: string;
  readonly commands: readonly string[];
}

const PAGE_NUMBER = 20;
/** This gives some lab a number of three digits. */
const NUMBER_STEP = 51;
const FILE = /^(labs|skeleton|reference|harness|tests)\/.*\.(ts|md)$/;

export async function labsOfPages(): Promise<readonly PageLab[]> {
  const pages = await versionsOfPage(OWN_LAB_PAGE);
  const firstFree = Math.max(PAGE_NUMBER, allLabs().at(-1)!.number + 1);
  const labs = [...pages, pages[0]!].map((page, n) => readLab(page, firstFree + n * NUMBER_STEP));
  return labs.with(-1, withSteps(labs.at(-1)!));
}

function readLab(page: Excerpt, number: number): PageLab {
  const name = number === PAGE_NUMBER ? 'lamport' : `lamport-${number}`;
  const text = page.text
    .replace(/(?<=[Ll]ab |number: |[(/",])20\b/g, String(number))
    .replaceAll('lamport', name);
  const snippets = snippetsOn({...page, text});
  const textsByFile = new Map<string, string>();
  // Each block is the file that the text before it names last.
  for (const block of snippets.filter(snippet => kindOfBlock(snippet) === 'own lab')) {
    const file = block.namedBefore.findLast(named => FILE.test(named));
    if (file === undefined) throw new Error(`${page.release} names no file for ${block.text}`);
    textsByFile.set(file, `${block.text}\n`);
  }
  const policy = snippets.find(snippet => snippet.text.startsWith('{"labs"'))!.text;
  const sessions = snippets.filter(snippet => kindOfBlock(snippet) === 'session');
  const commands = sessions.flatMap(typedLines).map(line => line.text);
  return {...page, number, name, textsByFile, policy, commands};
}

/** The page also gets a rule with "may", for which a shipped lab would need a freedom. */
function withSteps(lab: PageLab): PageLab {
  const file = `labs/${lab.number}-${lab.name}/README.md`;
  const lines = [
    `${lab.textsByFile.get(file)}- You may keep the clock in any variable.`,
    '## Steps',
    '### 1. Sending', '```', `npm test -- ${lab.name} --grep "one process"`, '```',
    '### 2. Receiving', '```', `npm test -- ${lab.name}`, '```',
  ];
  return {...lab, textsByFile: new Map(lab.textsByFile).set(file, `${lines.join('\n')}\n`)};
}
