/**
 * The warm-up accepts correct fixes, refuses its mutants, and stays out of grading.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {choose} from '../../../../harness/handout/choice';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {wholeLab} from '../../../../harness/gradebook/commands/grade-options';
import {take} from '../../../../harness/grade/intake/submission';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {allLabs, warmUp} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {readToken} from '../../../../harness/scenario/token';
import {packHandIn} from '../../../../harness/runner/submission/hand-in-zip';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const FILE = 'warm-up/vote.ts';
const GIVEN = readKitFile(`skeleton/${FILE}`);
const SOLVED = readKitFile(`reference/${FILE}`);
const ASK = 'server.sendToOthers("VoteForMe");';
const VOTE = 'server.votedFor = candidate; server.send(candidate, "Yes");';
const VOTE_ONCE = `if (server.votedFor !== null) return; ${VOTE}`;

/** Each entry replaces bodies of the reference's functions. */
const CORRECT = {
  'the reference': {},
  'a voter that answers its first choice': {
    onVoteForMe: 'server.votedFor ??= candidate; server.send(server.votedFor, "Yes");',
    onYes: 'if (arguments[1] !== server.name) server.role = "leader";',
  },
  'a voter that repeats its vote on a timer': {
    onVoteForMe: `${VOTE_ONCE} setInterval(() => server.send(candidate, "Yes"), 150);`,
  },
  'a candidate that campaigns again': {onTimeout: 'server.votedFor = null; campaign(server);'},
  'a candidate that backs off': {
    onTimeout: `server.n = (server.n ?? 0) + 1; if (Number.isInteger(Math.log2(server.n))) ${ASK}`,
  },
  'a candidate that gives way': {
    onVoteForMe: `if (server.role === "candidate" && candidate < server.name) {
      server.role = "follower"; server.votedFor = null;
    }
    if ((server.votedFor ?? candidate) !== candidate) return; ${VOTE}`,
    onYes: 'if (server.role === "candidate") server.role = "leader";',
  },
};

/** The name, the bodies, the first test that fails, and words of its claim or hint. */
const MUTANTS = [
  ['never leads', {onYes: ''}, 'two-leaders', 'a Yes arrived, but nobody leads'],
  ['never votes', {onVoteForMe: ''}, 'two-leaders', 'nobody answered Yes'],
  ['never campaigns', {campaign: ''}, 'two-leaders', 'no VoteForMe arrived'],
  ['leads at once', {campaign: 'server.role = "leader";'}, 'two-leaders', 'wait for a Yes'],
  ['leads after a timeout', {onTimeout: 'onYes(server);'}, 'two-leaders', 'wait for a Yes'],
  ['lets only S1 lead', {onYes: 'if (server.name === "S1") server.role = "leader";'},
    'two-leaders', 'nobody leads'],
  ['votes twice as a follower', {onVoteForMe: `if (server.role !== "follower") return; ${VOTE}`},
    'two-leaders', 'already voted'],
  ['steps down for every rival', {
    onVoteForMe: `if (server.role !== "follower" && candidate > server.name) return;
      server.role = "follower"; ${VOTE}`,
    onYes: 'if (server.role === "candidate") server.role = "leader";',
  }, 'cut-link', 'both leaders'],
  ['forgets its vote', {onVoteForMe: `${VOTE_ONCE} setTimeout(() => server.votedFor = null, 900);`},
    'late-candidate', 'both leaders'],
  ['never asks again', {onTimeout: ''}, 'lost-request', 'when nobody answers'],
  ['calls campaign in vain', {onTimeout: 'campaign(server);'}, 'lost-request', 'no VoteForMe'],
  ['overlooks how campaign begins', {onTimeout: 'campaign(server);'}, 'lost-request', 'first line'],
  ['asks again only once', {onTimeout: `if (!server.asked) ${ASK} server.asked = true;`},
    'lost-request', 'no VoteForMe'],
  ['never repeats a vote', {onVoteForMe: VOTE_ONCE}, 'lost-vote', 'every Yes was lost'],
  ['misspells a message', {onVoteForMe: 'server.send(candidate, "yes");'},
    'two-leaders', 'sent "yes", which is not one of'],
  ['writes to nobody', {onVoteForMe: 'server.send("S4", "Yes");'},
    'two-leaders', 'sent a message to "S4"'],
  ['misspells a role', {onYes: 'server.role = "Leader";'}, 'two-leaders', 'role to "Leader"'],
] as const;

function withBodies(bodies: object) {
  let text = SOLVED;
  for (const [name, body] of Object.entries(bodies)) {
    text = text.replace(new RegExp(`(function ${name}\\(.*\\n)[^}]*`), `$1${body}\n`);
  }
  return text;
}

describe('the warm-up', () => {
  const host = new InProcessHost();
  let folder: string;
  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-warm-up-'));
    fs.mkdirSync(path.join(folder, 'warm-up'));
  });
  afterEach(() => removeFolder(folder));
  after(() => host.close());

  const write = (file: string, text: string) => fs.writeFileSync(path.join(folder, file), text);

  async function failuresOf(text: string) {
    write(FILE, text);
    const subject = {name: 'skeleton', folder};
    const results = [];
    for (const test of registry.scenariosOf(warmUp)) {
      results.push(await resultOf(test, {subject, host, explain: false}));
    }
    return results.filter(({verdict}) => verdict !== 'passed');
  }

  it('begins with two leaders, and no test passes', async () => {
    const failures = await failuresOf(GIVEN);
    const {parts, token} = failures[0]!.shown.failure!;
    expect(failures).to.have.length(registry.scenariosOf(warmUp).length);
    expect(parts.claim).to.equal('S1 and S3 are both leaders.');
    expect(token).to.match(/^warm-up-two-leaders-s1-v/);
    expect(readToken(token)).to.include({lab: warmUp.number, name: 'two-leaders'});
  });

  it('passes step 1 with one more line', async () => {
    const failures = await failuresOf(withBodies({onVoteForMe: VOTE_ONCE, onTimeout: ''}));
    expect(failures.map(({section}) => section)).to.deep.equal(['step 2', 'step 2']);
  });

  for (const [name, bodies] of Object.entries(CORRECT)) {
    it(`accepts ${name}`, async () => {
      const failures = await failuresOf(withBodies(bodies));
      expect(failures.map(({shown}) => shown.failure?.parts.claim)).to.deep.equal([]);
    });
  }

  for (const [name, bodies, test, says] of MUTANTS) {
    it(`refuses a server that ${name}`, async () => {
      const [first] = await failuresOf(withBodies(bodies));
      expect(first?.name).to.equal(test);
      const {claim, hint} = first!.shown.failure!.parts;
      expect(`${claim} ${hint}`).to.include(says);
    });
  }

  it('is no lab to hand out or to grade', () => {
    expect(allLabs()).to.not.include(warmUp);
    expect(() => choose('warm-up')).to.throw(/never graded/);
    expect(() => wholeLab('warm-up', '--lab')).to.throw(/never graded/);
  });

  it('changes no hand-in, even if it is uploaded without its folder', async () => {
    write('log.ts', readKitFile('skeleton/log.ts'));
    const taken = await take({name: 'ada', path: folder});
    const {zip} = packHandIn({name: 'skeleton', folder});

    write(FILE, SOLVED);
    expect(packHandIn({name: 'skeleton', folder})).to.deep.include({zip, warnings: []});
    write('vote.ts', SOLVED);
    expect(await take({name: 'ada', path: folder})).to.deep.equal(taken);

    write('vote.ts', 'export const mine = 1;');
    expect((await take({name: 'ada', path: folder})).texts).to.have.keys('log.ts', 'vote.ts');
  });
});
