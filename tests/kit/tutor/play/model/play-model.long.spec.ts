/** `play` offers the model, and takes its stories and addresses back to the same switches. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import type {SpawnSyncReturns} from 'node:child_process';
import {root} from '../../../../../harness/host/register.js';
import {addressOf} from '../../../../../harness/tutor/play/address';
import {STEPS_BY_RULE} from '../../../../../harness/tutor/play/model/demonstration-steps';
import {readStory} from '../../../../../harness/protocols';
import {casesToTest} from '../../../full-size';

const WRONG_USES: readonly (readonly [words: readonly string[], message: string])[] = [
  [[], 'npx flotilla play model'],
  [['model', '--off', 'nonsense'], 'its rules are vote-once'],
  [['break-nonsense'], 'its rules are vote-once'],
  [['election', '--off', 'majority'], '--off is only for'],
  [['model', '--mine'], 'runs no code of yours'],
  [[addressOf({lab: 6, servers: 3, rulesOff: [], acts: []})], 'lab 5, 3 servers'],
];

function play(words: readonly string[], lines: readonly string[] = []): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, ['harness/cli/flotilla.js', 'play', ...words, '--plain'], {
    cwd: root, encoding: 'utf8', input: lines.map(line => `${line}\n`).join(''),
  });
}

describe('play model', () => {
  it('saves its switches, and plays the story on other code with --mine', () => {
    const moves = STEPS_BY_RULE['vote-once']!.flatMap(step => step.moves);
    const {stdout} = play(['model', '--off', 'vote-once,majority'], [...moves, 'story']);
    const story = readStory(stdout.split('\n> ').at(-2)!);
    expect(story.rulesOff).to.deep.equal(['vote-once', 'majority']);
    expect(play([addressOf(story)]).stdout).to.include('S1 and S3 both lead term 1');
    expect(play([addressOf(story), '--mine']).stdout).to.match(/S3 +candidate/);
  });

  it('is offered while a lab is not written', () => {
    expect(play(['election', '--subject', 'skeleton']).stdout).to.include('flotilla play model');
  });

  for (const [words, message] of casesToTest({usual: WRONG_USES.slice(0, 2), full: WRONG_USES})) {
    it(`refuses "play ${words.join(' ')}" in one line`, () => {
      const {status, stderr} = play(words);
      expect(status).to.equal(2);
      expect(stderr.trim()).to.include(message).and.not.include('\n');
    });
  }
});
