/**
 * The terminal accepts every line that it lists, in every lab that can be played.
 *
 * Lines that differ only in their numbers are tried once. FULL_SIZE=1 tries all, in every round.
 */
import {expect} from 'chai';
import {Readable} from 'node:stream';
import {whatToPlay} from '../../../../harness/tutor/play/what-to-play';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Game} from '../../../../harness/tutor/play/game';
import {playInTerminal} from '../../../../harness/tutor/play/terminal';
import {readStory} from '../../../../harness/protocols';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {isPlayed} from '../../../../harness/scenario/labs';
import {findSubject} from '../../../../harness/scenario/subject';
import {writeStory} from '../../../../harness/scenario/stories/story';
import {IS_FULL_SIZE} from '../../full-size';
import {shippedLabs} from '../../shipped-labs';

const SUBMITS = [1, 2, 3, 4, 5].map(n => `submit c${n} to S1`);
/** These acts put the first messages under way. Other labs send theirs when a timer rings. */
const OPENINGS: Readonly<Record<string, readonly string[]>> = {
  replication: ['appoint S1 leader of term 3', ...SUBMITS, 'S1 sends AppendEntries'],
  commit: ['S1 wins term 3 with the vote of S2', ...SUBMITS, 'S1 sends AppendEntries'],
  election: ['S1 stands for election'],
  paxos: ['S1: propose {"value":"thé … vert"}'],
  'global-snapshots': ['S1: startSnapshot {"snapshot":"A"}'],
  mapreduce: [],
  shards: ['M1: changeTo {"number":2,"shards":["G2"]}'],
};
const ROUNDS = 5;

describe('a game in the terminal', () => {
  const host = new InProcessHost();
  const code = {subject: findSubject('reference'), host};
  after(() => host.close());

  /** Returns the first screen, then the answer to each line. */
  async function type(game: Game, lines: readonly string[]): Promise<readonly string[]> {
    const printed: string[] = [];
    await playInTerminal({
      game, lab: game.told.lab, labName: '', look: PLAIN, print: text => printed.push(text),
      input: Readable.from(lines.map(line => `${line}\n`)),
    });
    return printed;
  }

  async function open(lab: string): Promise<Game> {
    const game = await Game.open((await whatToPlay(lab, {}, code)).story, code);
    await type(game, OPENINGS[lab] ?? ['a timer of S1 rings']);
    return game;
  }

  const listedIn = (screen = ''): readonly string[] =>
    screen.match(/^ +(again )?\d+ {2}\w+ -> .*$/gm) ?? [];
  const stateOf = ({now: {moment}}: Game): string => JSON.stringify(moment);

  /** Types each line, and then plays it as a line of a story, always from the same state. */
  async function expectSameEffect(game: Game, lines: readonly string[]): Promise<void> {
    const {id} = game.here;
    await type(game, lines.slice(0, 1));
    const expected = stateOf(game);
    expect(game.here.id, lines[0]).to.not.equal(id);
    for (const line of lines.slice(1)) {
      await game.goTo(id);
      await type(game, [line]);
      expect(stateOf(game), `typed: ${line}`).to.equal(expected);
      await game.goTo(id);
      await game.playLine(line);
      expect(stateOf(game), `in a story: ${line}`).to.equal(expected);
    }
    await game.goTo(id);
  }

  for (const {name} of shippedLabs().filter(isPlayed)) {
    it(`takes each listed message of ${name} as it takes its number`, async () => {
      const game = await open(name);
      expect(listedIn((await type(game, []))[0])).to.not.have.length(0);
      const triedKinds = new Set<string>();
      for (let round = 0; round < ROUNDS; round++) {
        // The last line of a kind comes first, because it could be mistaken for an earlier one.
        for (const line of listedIn((await type(game, []))[0]).toReversed()) {
          const [, number = '', text = ''] = /^ *(\d+) +(.*)$/.exec(line) ?? [];
          const kind = text.replace(/\d+/g, '');
          if (triedKinds.has(kind) && !IS_FULL_SIZE) continue;
          triedKinds.add(kind);
          await expectSameEffect(game, [number, line, text, text.replaceAll(' ', ' \t')]);
          await expectSameEffect(game, [`lose ${number}`, `lose ${text}`, `lose ${line}`]);
        }
        await type(game, ['1']);
      }
    });

    it(`lets the messages of ${name} come again where the page does`, async () => {
      const game = await open(name);
      const [help, , , list] = await type(game, ['1', 'lose 1', 'again']);
      expect(help).to.match(/^ {2}again 1 /m);
      const {mail, hasSteadyLinks} = game.now.moment;
      if (hasSteadyLinks) return void expect(list).to.include('deliver each message once');
      const past = mail.filter(({fate}) => fate !== 'under way').toReversed();
      expect(listedIn(list)).to.have.length(past.length).and.not.have.length(0);
      for (const line of listedIn(list)) {
        const number = Number(/\d+/.exec(line));
        const {from, to, name: message} = past[number - 1]!;
        await expectSameEffect(game, [`again ${number}`, line, `${from} → ${to} ${message}`]);
      }
    });
  }

  for (const line of [
    'S1 -> S2  RequestVote term=9 last=0/0', 'lose S2 -> S1 nothing', 'again S1 -> S2 nothing', '0',
    '9', 'lose 9', 'again 9', 'again', 'twice 1', 'duplicate 1', 'start S1', 'S1 sleeps', '# so',
  ]) {
    it(`changes nothing when "${line}" is typed`, async () => {
      const game = await open('election');
      await type(game, ['1']);
      const before = [stateOf(game), writeStory(game.told)];
      await type(game, [line]);
      expect([stateOf(game), writeStory(game.told)]).to.deep.equal(before);
    });
  }

  for (const line of ['1', 'lose 1']) {
    it(`takes identical messages off the list one by one with "${line}"`, async () => {
      const game = await Game.open(readStory('lab 3, 2 servers'), code);
      await type(game, ['appoint S1 leader of term 1', 'S1 sends AppendEntries']);
      const sent = game.now.moment.mail.map(({name}) => name);
      expect(sent).to.deep.equal([sent[0], sent[0]]);
      await type(game, [line, line]);
      expect(game.now.moment.mail.slice(0, 2).map(({fate}) => fate)).to.not.include('under way');
    });
  }

  it('does not repeat "skipped" after a message that arrives', async () => {
    const game = await Game.open(readStory(
      'lab 5, 3 servers\nS1 stands for election\nstart S1\nS1 → S2 RequestVote t1'), code);
    const screens = await type(game, ['on', 'on', 'on']);
    expect(screens.map(screen => screen.includes('skipped')))
      .to.deep.equal([false, false, true, false]);
  });
});
