/** The live cluster's sentences, its safety line, and the ticks of its challenges. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {drawGrid} from '../../../../../harness/feedback/picture/grid';
import {cursorAtTime} from '../../../../../harness/feedback/picture/timeline';
import {Commentator} from '../../../../../harness/tutor/player/commentary/commentator';
import {MOVES} from '../../../../../harness/tutor/player/page/moves';
import {describeSafety} from '../../../../../harness/tutor/player/page/safety-line';
import {Challenges} from '../../../../../harness/extras/site/page/player/challenges';
import {SITUATIONS, situationStory} from '../../../../../harness/extras/site/situations';
import {MODEL_RULES} from '../../../../../harness/tutor/play/model/rules';
import {Visitor, cutOff} from './live-visitor';

const stand = (server: string) => `${server} stands for election`;
const run = (ms: number) => `run for ${ms} ms`;
const S1_LEADS = [stand('S1'), run(90)];
const WRITE = ['submit x=1 to S1', run(130)];

const SENTENCES: readonly [lines: readonly string[], sentence: string][] = [
  [[stand('S1')], 'S1 times out, and asks for votes in term 1.'],
  [[stand('S1'), run(20)], 'S2, S3, S4 and S5 vote for S1.'],
  [[stand('S1'), run(40)], 'S1 wins a majority, and leads term 1.'],
  [[stand('S1'), stand('S2'), run(20)], 'S1 refuses S2, because it has voted for itself.'],
  [[stand('S1'), stand('S2'), run(20)],
    'S3, S4 and S5 refuse S2, because they have already voted for S1.'],
  [[...S1_LEADS, run(10)], 'S1 keeps sending heartbeats.'],
  [[...S1_LEADS, WRITE[0]!], 'S1 gets x=1 from the client, and adds it to its log.'],
  [[...S1_LEADS, WRITE[0]!, run(20)], 'S2, S3, S4 and S5 store x=1.'],
  [[...S1_LEADS, WRITE[0]!, run(40)],
    'S1 commits x=1 from its own term, because a majority has it.'],
  [[...S1_LEADS, WRITE[0]!, run(20), 'crash S1', stand('S2'), run(45), 'submit y=2 to S2', run(40)],
    'S2 commits y=2 from its own term, because a majority has it. That covers x=1 too.'],
  [[...S1_LEADS, ...WRITE], 'S2, S3, S4 and S5 learn that x=1 is committed.'],
  [[...S1_LEADS, 'crash S5', ...WRITE, 'start S5', stand('S5'), run(20)],
    'S1, S2, S3 and S4 refuse S5, because S5\'s log is less up to date.'],
  [[...S1_LEADS, stand('S2'), run(20)], 'S1 hears of term 2, and steps down.'],
  [[...S1_LEADS, ...cutOff('S1'), stand('S2'), run(40)],
    'S1 has not heard of that term, so it still thinks that it leads.'],
  [[...S1_LEADS, ...cutOff('S1'), 'submit a to S1', stand('S2'), run(45), 'submit b to S2',
    ...cutOff('S1', 'heal'), run(75)], 'S1 replaces "a" with "b", to match S2.'],
  [[...S1_LEADS, 'crash S5', ...WRITE, stand('S2'), run(39), 'start S5', run(22)],
    'S5 refuses S2\'s message, because it lacks the entry before the new ones.'],
  [['crash S2'], 'S2 crashes.'],
  [['crash S2', 'start S2'], 'S2 restarts as a follower, with the log from its disk.'],
  [['cut S1 and S2'], 'The link between S1 and S2 is cut.'],
  [cutOff('S3'), 'S3 is cut off from the others.'],
  [[...cutOff('S3'), ...cutOff('S4')], 'The cluster is split into 3 parts.'],
  [['cut S1 and S2', 'heal S1 and S2'], 'All links work again.'],
  [['cut S2 → S1'], 'Messages from S2 do not reach S1.'],
  [['cut S1 and S2', 'heal S2 → S1'], 'Messages from S1 do not reach S2.'],
  [['cut S1 and S2', 'cut S3 → S1'], '2 links are cut, 1 of them in only one direction.'],
  [['switch off vote-once'], 'From now on, the rule “Vote once in a term” is off.'],
];

/** These moves follow the hint of each rule. */
const MOVES_BY_RULE: Readonly<Record<string, readonly string[]>> = {
  'vote-once': [stand('S2'), stand('S3'), run(100)],
  'up-to-date': [
    'crash S5', ...WRITE, 'start S5', stand('S5'), run(45), 'submit y=2 to S5', run(99),
  ],
  'remember-vote': [
    'crash S5', stand('S2'), run(90), ...cutOff('S2'), 'crash S1', 'start S1', 'crash S3',
    'start S3', 'start S5', stand('S5'), run(60),
  ],
  'previous-entry': [
    'crash S5', ...WRITE, stand('S2'), run(90), 'start S5', 'submit y=2 to S2', run(150),
  ],
  majority: [...cutOff('S1'), ...WRITE, stand('S2'), run(45), 'submit y=2 to S2', run(99)],
  'current-term': [run(99), 'crash S1', 'start S5', stand('S5'), stand('S5'), run(250)],
};

const readSafety = ({frame}: Visitor) =>
  describeSafety({...frame, cursor: cursorAtTime(frame.timeline, frame.atMs), isLive: true});

describe('the live cluster', () => {
  const host = new InProcessHost({isSynchronous: true});
  after(() => host.close());
  const visit = async (...lines: readonly string[]) => {
    const visitor = new Visitor(host);
    await visitor.send({kind: 'take over', story: 'lab 5, 5 servers\nthe servers are the model'});
    await visitor.act(...lines);
    return visitor;
  };

  for (const [voters, sentence] of [
    [['S2'], 'S1 leads term 1, although it lacks the votes of a majority.'],
    [['S2', 'S3'], 'S1 wins a majority, and leads term 1.'],
  ] as const) {
    it(`counts the votes of a new leader itself: ${voters.join(', ')}`, async () => {
      const {timeline} = (await visit(stand('S1'), run(40))).frame;
      const flights = timeline.flights.map(flight => {
        const isRefusal = flight.meaning === 'yes' && voters.every(voter => voter !== flight.from);
        return isRefusal ? {...flight, meaning: 'no'} : flight;
      });
      const {sentences} = new Commentator().update({...timeline, flights}).at(Infinity);
      expect(sentences.map(({text}) => text)).to.include(sentence);
    });
  }

  for (const [lines, sentence] of SENTENCES) {
    it(`says: ${sentence}`, async () => {
      const {sentences} = (await visit(...lines)).frame.commentary;
      expect(sentences.map(({text}) => text).join(' ')).to.include(sentence);
    });
  }

  it('is split in two by one move, with the leader in the minority', async () => {
    const visitor = await visit(stand('S5'), run(90), 'cut S2 and S3');
    await visitor.act(...MOVES.split.findLines(visitor.frame));
    expect(visitor.frame.commentary.sentences.at(-1)!.text)
      .to.equal('The cluster is split: S1 and S5 cannot reach S2, S3 and S4.');
    expect(MOVES.split.findLines(visitor.frame)).to.deep.equal([]);
    await visitor.act(...MOVES.repair.findLines(visitor.frame));
    expect(MOVES.repair.findLines(visitor.frame)).to.deep.equal([]);
  });

  it('never says under Figure 8 that a majority is enough', async () => {
    const visitor = await visit();
    await visitor.send({kind: 'take over', story: situationStory(SITUATIONS.at(-1)!, [])});
    expect(readSafety(visitor).reason).to.include('does not count copies of older entries');
    await visitor.act('submit c to S1');
    expect(readSafety(visitor).reason).to.include('an entry of its own term');
  });

  it('promises safety only while all rules are on', async () => {
    const visitor = await visit(...S1_LEADS, ...WRITE);
    expect(readSafety(visitor).verdict).to.include('Every confirmed write is safe');
    await visitor.act('switch off up-to-date');
    expect(readSafety(visitor).verdict).to.include('No confirmed write is lost so far');
  });

  describe('without a rule', () => testDamage(visit));
});

function testDamage(visit: (...lines: readonly string[]) => Promise<Visitor>) {
  const breakRule = async (rule: string, ...others: readonly string[]) => {
    const rulesOff = [rule, ...others];
    const visitor = await visit(...S1_LEADS, ...rulesOff.map(name => `switch off ${name}`));
    if (rule === 'current-term') {
      await visitor.send({kind: 'take over', story: situationStory(SITUATIONS.at(-1)!, rulesOff)});
    }
    await visitor.act(...MOVES_BY_RULE[rule]!);
    return visitor;
  };

  for (const {name, hint} of MODEL_RULES) {
    it(`ticks ${name}, and no other rule, for these moves: ${hint}`, async () => {
      const bystander = name === 'previous-entry' ? 'vote-once' : 'previous-entry';
      const {frame} = await breakRule(name, ...name === 'current-term' ? [] : [bystander]);
      expect(new Challenges(undefined, '').judge(frame, {kind: 'play', atMs: 0})).to.eql([name]);
    });
  }

  it('ticks nothing for the damage in a link, and keeps a tick for the next visit', async () => {
    const {frame} = await breakRule('majority');
    const stored = new Map([['key', 'vote-once nonsense']]);
    const getItem = (key: string) => stored.get(key) ?? null;
    const storage = {getItem, setItem: stored.set.bind(stored)};
    expect(new Challenges(storage, 'key').judge(frame, {kind: 'open', address: ''})).to.eql([]);
    new Challenges(storage, 'key').judge(frame, {kind: 'act', lines: []});
    expect(new Challenges(storage, 'key').solved).to.deep.equal(['vote-once', 'majority']);
  });

  it('says "earlier" of two leaders that the picture no longer has', async () => {
    const visitor = await breakRule('vote-once');
    const {foundAtMs, reason} = readSafety(visitor);
    expect(reason).to.match(/^Earlier, at \d+ ms: S2 and S3 both lead term 2/);
    await visitor.send({kind: 'show', atMs: foundAtMs!});
    expect(readSafety(visitor)).to.deep.include({servers: ['S2', 'S3']});
    const leaders = visitor.sight.servers.filter(text => text.startsWith('leader, term 2'));
    expect(leaders).to.have.length(2);
  });

  it('keeps a lost write in the picture, and marks it', async () => {
    const visitor = await breakRule('up-to-date');
    const {timeline, atMs, commentary: {confirmed}} = await visitor.wait(200);
    const size = {width: 600, height: 300, confirmed};
    const [logs, row] = String(drawGrid(timeline, cursorAtTime(timeline, atMs), size))
      .split('id="log-confirmed"');
    expect(logs).not.to.include('x=1');
    expect(row).to.match(/class="entry[^"]* blamed"><title>[^<]*x=1/);
  });
}
