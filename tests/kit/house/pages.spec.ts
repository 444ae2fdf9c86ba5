/**
 * The pages people read: every link leads somewhere, and every file that they name is there.
 *
 * Read next: handouts.spec.ts, for what handouts say that commands print.
 */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';

/** A student makes it, to try something in it. */
const TO_BE_MADE = 'skeleton/scratch.ts';

interface Target {
  readonly file: string;
  readonly heading: string | undefined;
}

const LINK = /\]\((?!\w+:)([^)#\s]*)(?:#([^)\s]*))?\)/g;
/** A path within the harness, or from the kit's own folder: `protocols/raft/stage.ts`. */
const FILE = /`((?:[\w.-]+\/)+[\w.-]+\.(?:ts|js|md|json|sh|yaml|yml))`/g;
/** These pages name the kit's files. Other pages also name files that a user makes. */
const NAMES_FILES = /^(docs\/architecture|HANDOUT|labs\/|harness\/)/;

describe('pages', () => {
  const pages = execFileSync('git', ['ls-files', '*.md'], {cwd: root, encoding: 'utf8'})
    .split('\n').filter(page => page !== '' && !page.includes('fixtures/'));

  it('have links that lead to a file, and to a heading in it', () => {
    const broken = pages.flatMap(page => [...read(page).matchAll(LINK)]
      .filter(([, file = '', heading]) => !leadsTo(page, {file, heading}))
      .map(([link]) => `${page}: ${link}`));
    expect(broken).to.deep.equal([]);
  });

  it('in the harness are READMEs, which its map or its table of parts links to', () => {
    const tables = read('harness/README.md').split('\n\n')
      .filter(block => /^\| (group|part) \|/.test(block)).join('\n');
    const unlisted = pages.filter(page => page.startsWith('harness/'))
      .map(page => page.slice('harness/'.length))
      .filter(page => page !== 'README.md')
      .filter(page => !page.endsWith('/README.md') || !tables.includes(`(${page})`));
    expect(unlisted).to.deep.equal([]);
  });

  it('of the manual are all in its index', () => {
    const index = read('docs/README.md');
    const unlisted = pages.filter(page => page.startsWith('docs/'))
      .filter(page => page !== 'docs/README.md' && !index.includes(`(${page.slice(5)})`));
    expect(unlisted).to.deep.equal([]);
  });

  it('name files that are there', () => {
    const missing = pages.filter(page => NAMES_FILES.test(page))
      .flatMap(page => [...read(page).matchAll(FILE)].map(([, file = '']) => file)
        .filter(file => file !== TO_BE_MADE)
        .filter(file => !['', 'harness'].some(room => fs.existsSync(path.join(root, room, file))))
        .map(file => `${page}: ${file}`));
    expect(missing).to.deep.equal([]);
  });
});

function read(page: string): string {
  return fs.readFileSync(path.join(root, page), 'utf8');
}

function leadsTo(page: string, to: Target): boolean {
  const file = to.file === '' ? page : path.join(path.dirname(page), to.file);
  if (!fs.existsSync(path.join(root, file))) return false;
  if (to.heading === undefined) return true;
  return [...read(file).matchAll(/^#+ (.+)$/gm)]
    .some(([, title = '']) => idOf(title) === to.heading);
}

/** As GitHub makes it of a title. */
function idOf(title: string): string {
  return title.toLowerCase().replace(/[^\p{L}\p{N} _-]/gu, '').replaceAll(' ', '-');
}
