/** The front page's cluster: moves, the past, safety, addresses and long runs. */
import {expect} from 'chai';
import sinon from 'sinon';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {addressOf} from '../../../../../harness/tutor/play/address';
import {MODEL_RULES} from '../../../../../harness/tutor/play/model/rules';
import {readStory} from '../../../../../harness/protocols';
import {findSubject} from '../../../../../harness/scenario/subject';
import {ACTS_MAX, LIVE_MS_MAX} from '../../../../../harness/extras/site/engine/live-story';
import {Chance} from '../../../../../harness/world/chance';
import {bySize} from '../../../full-size';
import {Visitor, cutOff} from './live-visitor';

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
const S1_LEADS = ['S1 stands for election', 'run for 100 ms'];

interface Setup {
  readonly host: InProcessHost;
  readonly modelHost: InProcessHost;
  readonly visit: (seed?: number, rulesOff?: readonly string[]) => Promise<Visitor>;
}

const refusal = (work: Promise<unknown>) => work.then(() => 'accepted', String);

describe('the front page\'s cluster', () => {
  const host = new InProcessHost();
  const modelHost = new InProcessHost({isSynchronous: true});
  const visit: Setup['visit'] = (seed, rulesOff) => new Visitor(modelHost).begin(seed, rulesOff);
  const setup = {host, modelHost, visit};
  after(() => Promise.all([host.close(), modelHost.close()]));
  afterEach(() => sinon.restore());

  it('names a function that a student\'s servers lack', async () => {
    const {cluster} = new Visitor(host, findSubject('skeleton'));
    expect(await refusal(cluster.expectRunnable())).to.match(/Lab 1's .* is not written yet/);
  });

  describe('in time', () => testTime(setup));
  describe('with messages', () => testMessages(setup));
  describe('under random moves', () => testRandomMoves(setup));
  describe('without a rule', () => testSafety(setup));
  describe('refuses an address', () => testRefusals(setup));
  describe('in a long run', () => testLongRuns(setup));
});

function testTime({visit, modelHost}: Setup): void {
  it('starts an election soon, and the seed chooses the candidate', async () => {
    const candidates = new Set<number>();
    for (let seed = 0; seed < 8; seed++) {
      const visitor = await visit(seed);
      expect(visitor.sight.servers.join()).not.to.include('candidate');
      await visitor.wait(45);
      candidates.add(visitor.sight.servers.findIndex(text => text.startsWith('candidate')));
    }
    expect(candidates).not.to.include(-1);
    expect(candidates.size).to.be.above(2);
  });

  it('steps back over the same times, and runs no server for it', async () => {
    const visitor = await visit();
    const sights = [];
    for (let step = 0; step < 8; step++) {
      await visitor.send({kind: 'step', direction: 1});
      sights.unshift(visitor.sight);
    }
    expect(new Set(sights.map(sight => sight.atMs)).size).to.equal(8);
    const inputs = sinon.spy(modelHost, 'step');
    for (const sight of sights) {
      expect(visitor.sight).to.deep.equal(sight);
      await visitor.send({kind: 'step', direction: -1});
    }
    expect(inputs.callCount).to.equal(0);
  });

  it('replaces the future by a move, unless the move is impossible', async () => {
    const visitor = await visit();
    const {atMs: endMs} = await visitor.act('run for 50 ms', 'crash S1');
    await visitor.wait(-30);
    expect((await visitor.act('start S1')).remark).to.equal('Nothing happened, because S1 is up.');
    expect(visitor.frame.timeline.endMs).to.equal(endMs);
    await visitor.act('crash S2');
    await visitor.wait(50);
    expect(visitor.sight.servers[0]).not.to.include('crashed');
    expect(visitor.sight.servers[1]).to.include('crashed');
  });
}

function testMessages({visit}: Setup): void {
  it('moves them on evenly during other moves', async () => {
    const visitor = await visit();
    await visitor.act('S1 stands for election');
    for (let ms = 0; ms < 20; ms++) {
      expect(visitor.messages[0]!.progress).to.be.closeTo(ms / 20, 0.001);
      if (ms % 3 === 0) await visitor.act('heal S4 and S5');
      else await visitor.wait(1);
    }
  });

  for (const chosen of [0, 1, 2]) {
    it(`drops copy ${chosen + 1} of three identical ones, also in a replay`, async () => {
      const visitor = await visit();
      const {atMs} = await visitor.act(...S1_LEADS);
      await visitor.act(...Array<string>(3).fill('S1 sends AppendEntries'));
      const copies = () => visitor.frame.timeline.flights
        .filter(({to, sentMs}) => to === 'S2' && sentMs > atMs && sentMs <= atMs + 3);
      const flight = visitor.frame.timeline.flights.indexOf(copies()[chosen]!);
      await visitor.send({kind: 'drop', flight});
      expect((await visitor.send({kind: 'drop', flight: -1})).remark).to.include('no longer');
      await visitor.wait(25);
      await visitor.send({kind: 'open', address: await visitor.link()});
      const ends = copies().map(({end}) => `${end!.fate} ${end!.atMs - atMs}`);
      expect(ends).to.deep.equal(['arrives 21', 'arrives 22', 'arrives 23'].with(chosen, 'lost 4'));
    });
  }
}

async function moveAtRandom(visitor: Visitor, chance: Chance): Promise<void> {
  const server = chance.pick(SERVERS);
  const other = chance.pick(SERVERS.filter(name => name !== server));
  const lines = [
    `crash ${server}`, `start ${server}`, `start ${other}`, `${server} stands for election`,
    `cut ${server} and ${other}`, `heal ${server} and ${other}`, 'switch on majority',
  ];
  await visitor.wait(chance.pick([-30, 0, 7, 45, 160]));
  await chance.pick([
    () => visitor.act(chance.pick(lines)),
    () => visitor.act(...SERVERS.map(name => `submit ${name}=${visitor.frame.atMs} to ${name}`)),
    () => visitor.send({kind: 'drop', flight: visitor.messages.at(-1)?.position ?? -1}),
  ])();
}

function testRandomMoves({host, modelHost}: Setup): void {
  const allRules = MODEL_RULES.map(rule => rule.name);
  const cases = [
    {name: 'the model', rulesOff: [], ownCode: undefined},
    {name: 'the model without rules', rulesOff: allRules, ownCode: undefined},
    {name: 'the reference', rulesOff: [], ownCode: findSubject('reference')},
  ];
  for (const {name, rulesOff, ownCode} of cases) {
    it(`gives links that repeat the present and the past of ${name}`, async () => {
      for (let seed = 1; seed <= bySize({usual: 1, full: 12}); seed++) {
        const chance = new Chance(seed, 'test');
        const firstHost = ownCode === undefined ? modelHost : host;
        const visitor = await new Visitor(firstHost, ownCode).begin(seed, rulesOff);
        for (let move = 0; move < 40; move++) await moveAtRandom(visitor, chance);
        expect(visitor.frame.hasEnded, visitor.frame.remark).to.equal(false);
        if (rulesOff.length === 0) {
          expect(visitor.frame.safety.brokenRule).to.equal(undefined);
          expect(visitor.frame.safety.harm).to.deep.equal([]);
          expect(visitor.frame.commentary.breaches).to.deep.equal([]);
        }
        const guest = new Visitor(host, ownCode);
        for (const ms of [0, -1, -333]) {
          await visitor.wait(ms);
          await guest.send({kind: 'open', address: await visitor.link()});
          expect(guest.sight, `seed ${seed}`).to.deep.equal(visitor.sight);
        }
      }
    });
  }
}

function testSafety({visit}: Setup): void {
  it('calls a write lost when its last copy goes, before anything else is applied', async () => {
    const visitor = await visit(1, ['up-to-date']);
    await visitor.act(...cutOff('S5'), ...S1_LEADS, 'crash S5', 'submit x=1 to S1');
    const safe = await visitor.wait(150);
    expect(safe.safety).to.deep.equal({confirmedWrites: 1, harm: [], hasLostWrite: false});
    const stand = 'S5 stands for election';
    await visitor.act('start S5', stand, ...cutOff('S5', 'heal'), stand, 'run for 45 ms');
    await visitor.act('submit x=2 to S5');
    for (let ms = 0; ms < 200 && visitor.sight.servers.join().includes('x=1'); ms++) {
      expect(visitor.frame.safety.hasLostWrite).to.equal(false);
      await visitor.wait(1);
    }
    const lost = visitor.frame;
    expect(lost.safety).to.include({confirmedWrites: 1, hasLostWrite: true});
    expect(lost.safety.harm.join()).to.include('x=1 is lost: no log holds it');
    expect(lost.safety.brokenRule).to.be.a('string');

    await visitor.send({kind: 'show', atMs: safe.atMs});
    expect(visitor.frame).to.deep.include({safety: safe.safety, submittedWrites: 1});
    await visitor.send({kind: 'play', atMs: lost.atMs + 100});
    expect(visitor.frame.atMs, 'playing stops at the danger').to.equal(lost.alarmsMs[0]);
    await visitor.send({kind: 'show', atMs: lost.atMs});
    await visitor.act('switch on up-to-date');
    expect(visitor.frame, 'a switch undoes nothing').to.deep.include({safety: lost.safety});
  });

  it('calls a write lost when another takes its place, although a copy is left', async () => {
    const visitor = await visit(1, ['majority']);
    await visitor.act(...S1_LEADS, ...cutOff('S1').slice(1), 'submit x=1 to S1', 'run for 95 ms');
    await visitor.act('crash S1', 'crash S2', 'S3 stands for election', 'run for 45 ms');
    expect(visitor.frame.safety).to.include({confirmedWrites: 1, hasLostWrite: false});
    await visitor.act('submit x=2 to S3', 'run for 100 ms');
    expect(visitor.frame.safety.harm.join()).to.include('x=1 is lost: another entry');
  });
}

function testRefusals({visit, modelHost}: Setup): void {
  const withLines = (lines: string) => addressOf(readStory(`lab 5, 5 servers\n${lines}`));
  const onModel = (lines: string) => withLines(`the servers are the model\n${lines}`);
  const cases: readonly [name: string, address: () => string, message: string][] = [
    ['of something else', () => 'hello', 'not the address'],
    ['that is empty', () => 'state-', 'cut off'],
    ['that is huge', () => `state-${'A'.repeat(2e6)}`, 'too long'],
    ['that inflates hugely', () => withLines(`# ${'a'.repeat(2e6)}`), 'too long'],
    ['of an endless run', () => withLines('run for 99999999 ms'), 'too long'],
    ['just beyond the limit', () => withLines(`run for ${LIVE_MS_MAX + 1} ms`), 'too long'],
    ['of too many moves', () => withLines('crash S1\n'.repeat(ACTS_MAX + 1)), 'too long'],
    ['of an unknown rule', () => withLines('the servers are the model without x'), 'no rule "x"'],
    ['of another lab', () => addressOf(readStory('lab 7, 5 servers')), 'flotilla play'],
    ['of other code', () => withLines('S1 and S2 exchange messages'), 'flotilla play'],
    ['with a huge log', () => onModel(`S1 begins with the log${' 1'.repeat(99)}`), 'flotilla play'],
    ['of a huge lecture', () => onModel('lose all messages\n'.repeat(501)), 'too long'],
    ['with a call', () => withLines('S1: explode'), 'flotilla play'],
  ];
  for (const [name, address, message] of cases) {
    it(`${name}, runs no server, and keeps its run`, async () => {
      const visitor = await visit();
      const before = await visitor.link();
      const inputs = sinon.spy(modelHost, 'step');
      expect(await refusal(visitor.send({kind: 'open', address: address()}))).to.include(message);
      expect(inputs.callCount).to.equal(0);
      expect(await visitor.link()).to.equal(before);
    });
  }

  it('that is cut off at any letter, or has any bit flipped', async () => {
    const visitor = await visit();
    const whole = await visitor.link();
    expect(whole).to.match(/^[\w-]+$/);
    for (let at = 'state-'.length; at < whole.length; at++) {
      const flipped = [1, 2, 4, 8, 16, 32, 64]
        .map(bit => String.fromCharCode(whole.charCodeAt(at) ^ bit))
        .map(letter => whole.slice(0, at) + letter + whole.slice(at + 1));
      for (const address of [whole.slice(0, at), ...flipped]) {
        expect(await refusal(visitor.send({kind: 'open', address})), address).to.include('cut off');
      }
    }
  });
}

/** Counts the items that arrays map, filter and copy while the page shows 300 frames. */
async function measureFrames(visitor: Visitor): Promise<{items: number; bytes: number}> {
  const cost = {items: 0, bytes: 0};
  for (const name of ['map', 'flatMap', 'filter', 'slice'] as const) {
    const original = Array.prototype[name];
    sinon.replace(Array.prototype, name, function count(this: never[], ...values: unknown[]) {
      const result = Reflect.apply(original, this, values) as never[];
      cost.items += name === 'slice' ? result.length : this.length;
      return result;
    });
  }
  for (let ms = 1; ms <= 300; ms++) {
    const frame = await visitor.cluster.answer({kind: 'show', atMs: visitor.frame.atMs + ms});
    cost.bytes += JSON.stringify(frame).length;
  }
  sinon.restore();
  return cost;
}

function testLongRuns({visit}: Setup): void {
  it('keeps the work and size of a frame, while servers stand for election for ever', async () => {
    const visitor = await visit();
    await visitor.act(...S1_LEADS, ...cutOff('S4'), ...cutOff('S5'), 'run for 3000 ms');
    const early = await measureFrames(visitor);
    await visitor.wait(bySize({usual: 30_000, full: 900_000}));
    const late = await measureFrames(visitor);
    expect(visitor.frame.hasEnded).to.equal(false);
    expect(late.items).to.be.below(1.5 * early.items);
    expect(late.bytes).to.be.below(1.5 * early.bytes);
    const span = visitor.frame.timeline.spans.find(({box}) => box === 'S5');
    expect(span!.fromMs).to.be.below(1_000);
  });

  it('ends with a remark, and its link still opens', async () => {
    const visitor = await visit();
    await visitor.act(...S1_LEADS, 'submit x=1 to S1', 'run for 100 ms');
    // Time costs little while no server runs.
    const crashed = bySize({usual: SERVERS, full: []});
    for (const server of crashed) await visitor.act(`crash ${server}`);
    await visitor.wait(99_999_999);
    expect(visitor.frame).to.include({hasEnded: true, atMs: LIVE_MS_MAX});
    expect(visitor.frame.remark).to.include('as long as the page can hold');
    const {sight} = visitor;
    await visitor.send({kind: 'open', address: await visitor.link()});
    expect(visitor.sight).to.deep.equal(sight);
  });
}
