/** A class gets no solution of a lab with points, unless the command names that lab. */
import {expect} from 'chai';
import {
  refuseEarlySolutions, refuseSolutionsOnSite,
} from '../../../../../harness/gradebook/commands/handout/early-solutions';
import type {
  AdvisedRelease, Releasing,
} from '../../../../../harness/gradebook/commands/handout/early-solutions';
import {
  writeCourseRelease, writeHandout,
} from '../../../../../harness/gradebook/commands/handout/release-words';
import {carriedChoice, listNamedLabs} from '../../../../../harness/handout/carried-choice';
import {choose, huntedIn} from '../../../../../harness/handout/choice';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import type {Policy} from '../../../../../harness/grade/model/policy';
import {WrongUse} from '../../../../../harness/system/wrong-use';
import {shippedLabs} from '../../../shipped-labs';

const PAST = {due: '2020-11-10T12:00:00Z'};
const HUNT_3 = 'harness/tutor/hunt/packed/3-replication.txt';
const NO_OPTIONS = {comments: undefined, assistant: undefined, courseFor: undefined};

interface Asked {
  readonly labs?: string | undefined;
  readonly unlock?: readonly string[];
  readonly hunts?: boolean;
  readonly last?: Releasing['last'];
  readonly settings?: Policy['labs'];
}

function released(labs: number[], files: readonly string[] = [], handout = {}): Releasing['last'] {
  const texts = new Map(files.map(file => [file, Buffer.alloc(0)]));
  texts.set('package.json', Buffer.from(JSON.stringify({flotilla: {handout}})));
  return {labs, files: texts};
}

/** Returns the numbers of the labs with hunts. A refusal adds its commands to `advice`. */
function release(
  {labs, unlock = [], hunts = false, last, settings = {}}: Asked, advice: AdvisedRelease[] = [],
): readonly number[] {
  const asked = {labs, unlock, hunts, ...NO_OPTIONS};
  const choice = carriedChoice(asked, last);
  refuseEarlySolutions(choice, {
    last, named: listNamedLabs(asked), asksForHunts: hunts,
    policy: {...DEFAULT_POLICY, labs: settings},
    writeCommand(advised) {
      advice.push(advised);
      return writeCourseRelease({proof: 'all', unlock}, advised);
    },
  });
  return huntedIn(choice).map(({number}) => number);
}

describe('a release for a class', () => {
  it('may omit a needed lab only if that has no points, however long ago it was due', () => {
    for (const settings of [{}, {2: PAST}]) {
      expect(() => release({labs: '1,3', settings})).to.throw(WrongUse, 'solution of lab 2, ');
    }
    expect(() => release({labs: '1,3', settings: {2: {points: 0}}})).to.not.throw();
  });

  it('warns of late work, and advises no change to the course\'s settings', () => {
    expect(() => release({labs: '1,3'})).to.throw(WrongUse).with.property('message')
      .that.includes('late work may still earn points').and.not.match(/0 points|course\.json/);
  });

  it('guards the core labs that an elective runs on, and each part of lab 7', () => {
    for (const labs of ['11', '13']) {
      expect(() => release({labs}), labs).to.throw('solution of labs 1, 3, 4, 5, 6, 7, ');
    }
    expect(() => release({labs: '1-6,13', unlock: ['7a']})).to.throw(/lab 7, .* --unlock 7a 7$/);
    expect(() => release({labs: '1-6,13', unlock: ['7']})).to.not.throw();
    expect(() => release({labs: '0,8-10,12'})).to.not.throw();
  });

  it('keeps the compiled labs of earlier releases, but adds no other', () => {
    const compiled = ['framing.ts', 'network.ts'].map(file => `harness/raft/finished/${file}`);
    const last = released([1, 3], compiled);
    expect(() => release({labs: '4', last})).to.not.throw();
    expect(() => release({labs: '5', last})).to.throw('solution of lab 4, ');
  });

  it('keeps its hunts, and gives a new lab none without --hunts', () => {
    const last = released([1, 2, 3], [HUNT_3]);
    expect(release({labs: '4', last})).to.deep.equal([3]);
    expect(release({labs: '4', hunts: true, last})).to.deep.equal([3, 4]);
  });

  it('has hunts with a lab\'s solution only if the command names that lab', () => {
    const settings = {1: PAST, 3: PAST, 4: PAST, 5: PAST};
    const asked = {last: released([1, 2, 3, 4, 5]), hunts: true, settings};
    expect(() => release(asked))
      .to.throw(/labs 1, 3, 4, 5, which the hunts contain.* course release 1 3-5 --hunts$/);
    expect(() => release({...asked, labs: '3'})).to.throw('solution of lab 1, ');
    expect(release({...asked, labs: '1,3'})).to.deep.equal([3]);
    expect(release({...asked, labs: '1-5'})).to.deep.equal([3, 4, 5]);
    expect(release({...asked, labs: '4-5', unlock: ['1', '3']})).to.deep.equal([3, 4, 5]);
    expect(release({...asked, labs: '3', settings: {1: {points: 0}}})).to.deep.equal([3]);
  });

  it('advises only commands that go on, and one of them has all the hunts that were meant', () => {
    const lasts = [undefined, released([1]), released([1, 2, 3, 4, 5])];
    const names = [undefined, ...shippedLabs().map(({number}) => String(number))];
    const requests = lasts.flatMap(last => names.flatMap(labs =>
      [false, true].map(hunts => ({last, labs, hunts, settings: {5: {points: 0}}}))));
    let advisedCount = 0;
    for (const asked of requests) {
      const advice: AdvisedRelease[] = [];
      try {
        release(asked, advice);
      } catch (error) {
        expect(error).to.be.instanceOf(WrongUse);
      }
      const meant = huntedIn(carriedChoice({...asked, unlock: [], ...NO_OPTIONS}, asked.last));
      for (const advised of advice) {
        const hunted = release({...asked, ...advised, labs: advised.labs || undefined});
        expect(hunted).to.deep.equal(advised.hunts ? meant.map(({number}) => number) : []);
        advisedCount++;
      }
    }
    expect(advisedCount).to.be.above(requests.length / 2);
  });

  it('repeats the other options in its advice', () => {
    const advised = {labs: '1,3-4', unlock: ['2'], hunts: true};
    expect(writeCourseRelease({course: 'my raft', proof: 'quick', anyway: true}, advised)).to.equal(
      'npx flotilla course release 1 3-4 --course "my raft" --proof quick --anyway --unlock 2 ' +
      '--hunts');
    const asked = {...advised, ...NO_OPTIONS, unlock: ['log'], answers: false};
    const options = {out: 'copy', policy: 'p.json', proof: false} as const;
    expect(writeHandout(options, {...asked, guidance: 'less'}, advised)).to.equal(
      'npx flotilla handout --out copy --policy p.json --guidance less --labs "1,3-4" ' +
      '--no-answers --no-proof --unlock log 2 --hunts');
  });

  it('is stricter than an update of a copy for self-study', () => {
    const last = released([1, 2, 3], [HUNT_3], {selfStudy: true});
    expect(release({labs: '5', last})).to.deep.equal([3, 5]);
  });
});

describe('a site without a release', () => {
  const ADVISED = [['4', '1-4'], ['1,3', '1-3'], ['13', '1-7,13']] as const;
  for (const [labs, advised] of ADVISED) {
    it(`stops at --labs ${labs}, and points to --labs ${advised}`, () => {
      // PowerShell splits a bare word at its commas.
      const word = advised.includes(',') ? `"${advised}"` : advised;
      expect(() => refuseSolutionsOnSite(choose(labs))).to.throw(WrongUse, `--labs ${word}`);
      expect(() => refuseSolutionsOnSite(choose(advised))).to.not.throw();
    });
  }
});
