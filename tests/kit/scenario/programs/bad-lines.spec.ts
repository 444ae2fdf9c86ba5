/** Broken JSON is shown at its slip, and a stray print is told as one. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {ChildProcess} from 'node:child_process';
import {PassThrough} from 'node:stream';
import {findJsonSlip} from '../../../../harness/scenario/programs/json-slip';
import {LinePipe} from '../../../../harness/scenario/programs/line-pipe';
import {readObject} from '../../../../harness/scenario/programs/wire';
import {ENDLESS_PATIENCE} from '../../protocols/own-raft/programs';

const START = '{"effects":[{"type":"setTimer","afterMs":700}],"state":{"term":0,"isLeader":false';
const ANSWER = `${START}}}`;

/** The mark is where the report must put it. */
const SLIPS: readonly (readonly [string, string])[] = [
  [`${START},"role":▶LEADER}}`, 'a string needs double quotes'],
  ['{▶\'state\': {\'term\': 0, \'isLeader\': False}}', 'not single ones'],
  [`${START},"role":▶'leader'}}`, 'not single ones'],
  ['{▶effects=[], state={term=0}}', 'a field\'s name must come here'],
  [`${START}▶,}}`, 'no comma may follow'],
  ['{"effects":[{"type":"sync"}▶,]}', 'no comma may follow'],
  [`${START},"votedFor":▶None}}`, 'as null'],
  [`${START},"votedFor":▶<nil>}}`, 'as null'],
  [`${START},"isUp":▶True}}`, 'lower case'],
  [`${START},"delay":▶NaN}}`, 'finite numbers'],
  [`${START},"delay":▶07}}`, 'a number looks like'],
  [`${START},"note":"a "▶b""}}`, 'a quote inside a string'],
  [`${START},"note":"C:▶\\data"}}`, 'no such escape'],
  [`${START},"note":"first half▶`, 'a newline in it'],
  [`${START},"note"▶}}`, 'a colon'],
  [`${START}}▶`, 'closes all its brackets'],
  ['{▶', 'stays on one line'],
  [`${ANSWER}▶${ANSWER}`, 'a line of its own'],
  [`${ANSWER}▶}`, 'closed already'],
  [`${ANSWER}▶done`, 'goes to standard error'],
  ['▶"effects":[]}', 'begins with {'],
  [`${START},"log":"${'\\n.'.repeat(200_000)}","role":▶LEADER,"more":"${'.'.repeat(999)}"}}`,
    'a string needs double quotes'],
];

const PRINTS = [
  'elected!', '[S1] term 3', '42', '{3 S1 []}', '{\'term\': 3, \'isLeader\': True}',
  '{type=RequestVote, term=3}', `debug: ${ANSWER}`,
];

function complaintAbout(line: string): string {
  try {
    readObject(line);
  } catch (error) {
    return (error as Error).message;
  }
  return 'none';
}

function isJson(line: string): boolean {
  try {
    JSON.parse(line);
    return true;
  } catch {
    return false;
  }
}

/** Gives a pipe this output in one piece, while it waits for so many answers. */
function deathAfter(output: string, inputCount: number): string | undefined {
  const stdout = new PassThrough();
  const streams = {stdout, stdin: new PassThrough(), stderr: new PassThrough()};
  const child = Object.assign(new ChildProcess(), streams);
  const pipe = new LinePipe({child, kill: () => undefined}, ENDLESS_PATIENCE);
  pipe.ask(Array<string>(inputCount).fill('{}'), String).catch(() => undefined);
  stdout.emit('data', output);
  const message = pipe.death?.message;
  void pipe.close();
  return message;
}

describe('a line that is no JSON object', () => {
  for (const [marked, rule] of SLIPS) {
    const offset = marked.indexOf('▶');
    const place = marked.slice(Math.max(0, offset - 12), offset + 8);
    it(`is shown at its slip: ${place}`, () => {
      const complaint = complaintAbout(marked.replace('▶', ''));
      expect(complaint).to.match(/^printed broken JSON/).and.include(place).and.include(rule);
      expect(complaint.length).to.be.below(200);
    });
  }

  it('shows a raw control character by its number', () => {
    expect(complaintAbout(`${START},"note":"a\tb"}}`)).to.include('"a▶<U+0009>b"');
  });

  for (const line of PRINTS) {
    it(`is told as a stray print: ${line.slice(0, 30)}`, () => {
      expect(complaintAbout(line)).to.match(/^printed ".*standard output is for answers/);
    });
  }

  it('has a slip exactly if JSON.parse refuses it', async () => {
    const insertion = fc.constantFrom('', ...'{}[],:"\\ \t0-.eun');
    await fc.assert(fc.property(fc.json(), fc.nat(), insertion, (json, position, inserted) => {
      const offset = position % json.length;
      const line = json.slice(0, offset) + inserted + json.slice(offset + 1);
      expect(findJsonSlip(line) === undefined, line).to.equal(isJson(line));
    }), {seed: 1, numRuns: 1000});
  });
});

describe('a wrong number of lines', () => {
  it('is traced to an answer that spreads over several', () => {
    const pretty = JSON.stringify(JSON.parse(ANSWER), undefined, 2);
    expect(deathAfter(`${pretty}\n`, 1)).to.include('{▶ — an answer stays on one line');
    expect(deathAfter(`${START},"note":"a\nb"}}\n`, 1)).to.include('"a▶ — a string needs');
  });

  it('is traced to two answers on one line, without waiting for the missing one', () => {
    expect(deathAfter(`${ANSWER}${ANSWER}\n`, 2)).to.include('a line of its own');
    expect(deathAfter(`${START},"note":"}{"}}\n`, 2)).to.equal(undefined);
  });

  it('is traced to a print, even if that is JSON', () => {
    expect(deathAfter(`{"vote":1}\n${ANSWER}\n`, 1)).to.match(/^printed "{\\"vote.*standard error/);
  });
});
