/** The site's search: what it reads of a copy, what it finds, and what its hits show. */
import {expect} from 'chai';
import {choose} from '../../../../../harness/handout/choice';
import type {Choice} from '../../../../../harness/handout/choice';
import {nextRelease} from '../../../../../harness/handout/next-release';
import {renderPages} from '../../../../../harness/extras/site/lab-pages';
import type {TextPiece} from '../../../../../harness/extras/site/search/excerpt';
import {readSections} from '../../../../../harness/extras/site/search/page-sections';
import type {Passage} from '../../../../../harness/extras/site/search/passage';
import {PassageIndex} from '../../../../../harness/extras/site/search/passage-index';
import {collectPassages} from '../../../../../harness/extras/site/search/site-passages';
import {describeCopy} from '../../../../../harness/extras/site/start-data';

function makePassage(title: string, text: string, rest: Partial<Passage> = {}): Passage {
  return {kind: 'chapter', address: title, place: '', title, text, folded: '', ...rest};
}

function showMarks(pieces: readonly TextPiece[]): string {
  return pieces.map(({text, isMarked}) => isMarked ? `[${text}]` : text).join('');
}

async function collectFrom(choice: Choice): Promise<readonly Passage[]> {
  const {files} = nextRelease(choice);
  const {units} = await describeCopy({title: '', files, choice, isReleased: false});
  return collectPassages(files, {units, labPages: renderPages(files, units), recordings: []});
}

const PASSAGES = [
  makePassage('Counting', 'Each vote counts. An index helps to commit. The brain can split.'),
  makePassage('Asking first', 'With PreVote, a server asks first.'),
  makePassage('Two leaders', 'This is called split brain.'),
  makePassage('Knowing', 'The leader raises commitIndex, and then prevLogIndex.'),
  makePassage('Silence', 'A heartbeat prevents an election. Snapshots do not, nor do snapshots.'),
  makePassage('Snapshots', 'They replace entries.'),
  makePassage('Sizes', 'How many servers? A cluster needs five servers, and five servers suffice.'),
  makePassage('How many servers does a cluster need?', 'Three or five.', {kind: 'question'}),
  makePassage('Guess', 'Think first.', {folded: 'The zebra wins.'}),
  makePassage('Step 2', 'CockroachDB sends an RPC to S1.'),
  makePassage('Disks', 'A write-ahead log only grows.'),
  makePassage('server', 'a computer. Other words: node, peer', {kind: 'glossary'}),
  makePassage('write-ahead log', 'a file. Other words: WAL. Related words: redo log',
    {kind: 'glossary'}),
];

const TITLES_BY_QUERY = {
  'pre-vote': 'Asking first', 'PreVote': 'Asking first', 'prevote': 'Asking first',
  'split-brain': 'Two leaders', 'splitbrain': 'Two leaders',
  'commit index': 'Knowing', 'commitIndex': 'Knowing', 'prevlogindex': 'Knowing',
  'heart beat': 'Silence', 'elections': 'Silence', 'electio': 'Silence', 'elcetion': 'Silence',
  'hartbeat': 'Silence', 'snapshot': 'Snapshots', 'entry': 'Snapshots',
  'How many nodes do I need in a Raft cluster?': 'How many servers does a cluster need?',
};

const BOOK_TITLES_BY_QUERY = {
  'lost quorum': /recover from a lost quorum/,
  'losing qourum': /recover from a lost quorum/,
  'data center': /span data centres/,
  'datacenter': /span data centres/,
  '2PC': /different from two-phase commit/,
  'two-phase commit': /different from two-phase commit/,
  'epoch overflow': /term or the log index overflow/,
  'lagging secondary': /far behind/,
  'PBFT': /server lies/,
  'change the IP address of a node': /its IP address/,
  'malicious node': /server lies/,
  'What if applying fails on one follower?': /applying a command fails/,
};

describe('the site\'s search', () => {
  const index = new PassageIndex(PASSAGES);

  for (const [query, title] of Object.entries(TITLES_BY_QUERY)) {
    it(`puts "${title}" first for "${query}"`, () => {
      expect(index.search(query).hits[0]?.address).to.equal(title);
    });
  }

  it('marks the words as the page spells them', () => {
    expect(showMarks(index.search('pre-vote').hits[0]!.excerpt))
      .to.equal('With [PreVote], a server asks first.');
  });

  it('finds and marks a synonym from the glossary, even after a typo', () => {
    for (const query of ['WAL', 'redo logs', 'redolog', 'rdeo log']) {
      expect(index.search(query).hits.map(hit => showMarks(hit.excerpt)), query)
        .to.include('A [write-ahead log] only grows.');
    }
  });

  it('names the words that it has used for a typo, a beginning and a synonym', () => {
    expect(index.search('elcetion leaders nodes heartb').substitutions).to.deep.equal([
      {typed: 'elcetion', used: ['election']},
      {typed: 'heartb', used: ['heartbeat']},
      {typed: 'nodes', used: ['server']},
    ]);
  });

  it('names the whole word for a beginning that is also its stem', () => {
    expect(index.search('replac').substitutions)
      .to.deep.equal([{typed: 'replac', used: ['replace']}]);
  });

  it('finds a word whose first letter is missing', () => {
    expect(index.search('erver').substitutions).to.deep.equal([{typed: 'erver', used: ['server']}]);
  });

  it('finds nothing by a part of a word', () => {
    for (const query of ['2PC', '2pc', 'EC2', 'MongoDB', 'LogCabin', 'SNA', 'gRPC', 'grpc']) {
      expect(index.search(query).hits, query).to.deep.equal([]);
    }
  });

  it('shows the words even if they come late in a long passage', () => {
    const long = new PassageIndex([makePassage('Long', `One. ${'word '.repeat(99)}lease ends.`)]);
    expect(showMarks(long.search('leases').hits[0]!.excerpt)).to.match(/^…word .*\[lease\] ends/);
  });

  it('finds folded words, but does not show them', () => {
    const {hits} = index.search('zebra');
    expect(hits.map(hit => hit.isInFold)).to.deep.equal([true]);
    expect(JSON.stringify(hits)).not.to.include('zebra');
  });

  it('names a word that no page has, and takes any characters', () => {
    expect(index.search('paxos leader').missingWords).to.deep.equal(['paxos']);
    for (const query of ['', ' ', '(*[\\', '__proto__ constructor', '選挙']) {
      expect(index.search(query).hits, query).to.deep.equal([]);
    }
  });
});

describe('the search of the whole book', () => {
  let index: PassageIndex;
  before(async () => {
    index = new PassageIndex(await collectFrom({...choose('1-7'), isSelfStudy: true}));
  });

  for (const [query, title] of Object.entries(BOOK_TITLES_BY_QUERY)) {
    it(`answers "${query}" within three hits`, () => {
      const pieces = index.search(query).hits.slice(0, 3).flatMap(hit => hit.title);
      expect(pieces.map(piece => piece.text).join('')).to.match(title);
    });
  }

  for (const [query, section] of [
    ['§5.3', '§5.3'], ['§ 5.3', '§5.3'], ['5.3', '§5.3'], ['§5.4.2', '§5.4.2'], ['§7', '§7'],
    ['section 7', '§7'], ['Section 5.3', '§5.3'],
  ] as const) {
    it(`finds the passages that cite ${section} for "${query}"`, () => {
      const hits = index.search(query).hits.slice(0, 5);
      expect(hits).to.have.length(5);
      for (const {title, excerpt} of hits) {
        expect(showMarks([...title, ...excerpt])).to.include(`[${section}]`);
      }
    });
  }
});

describe('the search\'s passages', () => {
  it('keep predictions and folds apart from the text', () => {
    const sections = readSections(`<nav><h2>Menu</h2></nav><h1 id="a">A</h1><p>1 &lt; 2</p>
      <h2 id="b">B</h2><div class="prediction"><p>Who?</p><p>S1.</p></div>
      <details><summary>Why?</summary><p>Because.</p></details>`);
    expect(sections).to.deep.equal([
      {id: undefined, title: 'A', isRow: false, text: '1 < 2', folded: ''},
      {id: 'b', title: 'B', isRow: false, text: 'Why?', folded: 'Who?\nS1.\nBecause.'},
    ]);
  });

  it('leave out a page\'s list of its own headings', () => {
    const [opening] = readSections(`<h1>A</h1><ul><li><a href="#b">B</a></li></ul>
      <ul><li>See <a href="#c">C</a>.</li></ul>`);
    expect(opening!.text).to.equal('See C.');
  });

  it('have nothing of lab 5 on a site with labs 1 to 3', async () => {
    const passages = await collectFrom(choose('1-3'));
    const addresses = passages.map(({address}) => address).join(' ');
    expect(addresses).to.include('read/lab-3.html#').and.include('labs/3-replication/README.md:');
    expect(addresses).not.to.match(/lab-5|5-election/);
    const index = new PassageIndex(passages);
    const {hits} = index.search('Count the votes and lead');
    expect(hits.map(hit => hit.place).join()).not.to.match(/lab 5/i);
    expect(index.search('nextIndex').hits.map(hit => hit.address))
      .to.include('read/glossary.html#word-nextindex');
    expect(addresses).to.include('read/glossary.html#word-node-peer-replica');
  });

  it('have no rule that the copy\'s guidance has removed', async () => {
    const countRules = async (guidance: Choice['guidance']): Promise<number> => {
      const passages = await collectFrom({...choose('1'), guidance});
      return passages.filter(({text}) => /^The rule$/m.test(text)).length;
    };
    expect(await countRules('full')).to.be.above(0);
    expect(await countRules('less')).to.equal(0);
  });
});
