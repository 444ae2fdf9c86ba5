/**
 * Nothing is lost by brief comments: what only the full ones say stands on the lab's page.
 *
 * Most of it is there word for word, in folded hints. REWORDED names the rest, and what says it.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {commentedParts} from '../../../harness/handout/full-comments';
import {root} from '../../../harness/host/register.js';
import {allLabs, folderOf} from '../../../harness/scenario/labs';
import type {Lab} from '../../../harness/scenario/labs';

/** A claim of a full comment, in small letters, and where the same is said in other words. */
interface Reworded {
  readonly claim: string;
  readonly page: string;
  readonly says: string;
}

const REWORDED: readonly Reworded[] = [
  {
    claim: 'when it did, this server was the leader it followed, whether or not the entries ' +
      'matched',
    page: 'labs/6-timing/README.md',
    says: 'An answer confirms the leader whether or not the entries matched',
  },
  {
    claim: 'in all three, results carry currentterm and the lastincludedindex of the request, so ' +
      'that the leader knows what was answered',
    page: 'skeleton/compaction.ts',
    says: 'results carry currentTerm and the lastIncludedIndex of the request',
  },
  {
    claim: 'the proposer starts a new ballot, and forgets what its last one collected',
    page: 'labs/9-paxos/README.md',
    says: 'The proposer forgets the promises, the value and the acceptances of its previous ballot',
  },
];

function read(...parts: readonly string[]): string {
  return fs.readFileSync(path.join(root, ...parts), 'utf8');
}

/** Words alone, in one line: no signs of comments, of Markdown or of HTML. */
function plain(text: string): string {
  return text.replace(/^\s*(\/\*+|\*\/?|-)(?= |$)|\*\/$/gm, ' ').replace(/<\/?\w+>|[`*]/g, '')
    .replace(/\s+/g, ' ').trim().toLowerCase();
}

/** Sentences, and the parts of long ones, without the words that tie them to the one before. */
function claimsIn(comment: string): readonly string[] {
  return plain(comment.replace(/^\s*\* - /gm, ' ')).split(/(?<=[.:;?]) /)
    .map(claim => claim.replace(/[.:;?]$/, '').replace(/^(so|but|otherwise) /, ''));
}

function pagesOf(lab: Lab): string {
  const folder = folderOf(lab);
  return ['README.md', ...(lab.parts ?? []).map(({handout}) => handout)]
    .map(page => plain(read('labs', folder, page))).join(' ');
}

describe('a rule that brief comments leave out', () => {
  const lost: string[] = [];
  const reworded = new Set<Reworded>();
  for (const lab of allLabs()) {
    const pages = pagesOf(lab);
    for (const {file} of lab.files) {
      const skeleton = read('skeleton', file);
      const said = `${plain(skeleton)} ${pages}`;
      const known = new Set(commentedParts(skeleton).map(({name}) => name));
      const full = read('reference', file);
      for (const {name, comment} of commentedParts(full)) {
        if (comment === undefined || !known.has(name)) continue;
        for (const claim of claimsIn(full.slice(comment.start, comment.end))) {
          if (said.includes(claim)) continue;
          const other = REWORDED.find(one => one.claim === claim);
          if (other === undefined) lost.push(`${file}, ${name}: ${claim}`);
          else reworded.add(other);
        }
      }
    }
  }

  it('stands on the page of its lab', () => {
    expect(lost).to.deep.equal([]);
  });

  it('is listed as reworded only if its own words are nowhere', () => {
    expect(REWORDED.filter(one => !reworded.has(one))).to.deep.equal([]);
  });

  for (const {claim, page, says} of REWORDED) {
    it(`is said in other words: ${claim}`, () => {
      expect(plain(read(page))).to.include(plain(says));
    });
  }
});
