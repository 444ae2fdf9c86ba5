/** Feedback must not send a student to correct code, or to a lab that can wait. */
import {expect} from 'chai';
import {listDirectTests} from '../../../../harness/grade/engine/direct-stage';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {findMistakes} from '../../../../harness/gradebook/points/own-mistakes';
import {feedbackOf} from '../../../../harness/gradebook/reports/feedback';
import {summaryOf} from '../../../../harness/gradebook/reports/formats/summary';
import {studentPage} from '../../../../harness/gradebook/reports/html/html-report';
import {findSuspects} from '../../../../harness/gradebook/reports/suspects';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {findLab} from '../../../../harness/scenario/labs';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {editedText} from '../../mutants/edited-text';
import {suiteGrader} from './suite-grader';

type Edit = readonly [file: string, find: string, replacement: string];

interface Changes {
  readonly edits?: readonly Edit[];
  /** These files are the skeleton's. */
  readonly untouched?: readonly string[];
  readonly missing?: readonly string[];
}

const policy: Policy = {
  ...DEFAULT_POLICY, seeds: 1, hiddenSeeds: {count: 0, secret: ''},
  visibility: {...DEFAULT_POLICY.visibility, hidden: 'hidden'},
};
const FILES = [
  'log', 'network', 'framing', 'terms', 'replication', 'commit', 'election', 'timing', 'reads',
  'persistence', 'compaction', 'kv-store', 'kv-server', 'kv-client',
];
const LAB_2 = ['network', 'framing'];
/** The grader searches a lab only if it has tested the earlier ones. */
const ONE_PER_LAB = ['empty', 'in-order', 'terms-1', 'learn-1'];
const OBSERVES = 'observeTerm(server, term);';
const LEARNS =
  'state.commitIndex = Math.max(state.commitIndex, Math.min(leaderCommit, lastNewIndex));';

describe('graded feedback', () => {
  const grader = suiteGrader();

  function gradeLab(
    number: string, tests: readonly string[], {edits = [], untouched = [], missing = []}: Changes,
  ): Promise<Grade> {
    const folder = grader.newFolder();
    writeFilesInto(folder, FILES.filter(name => !missing.includes(name)).map(name => {
      const file = `${name}.ts`;
      const text = readKitFile(`${untouched.includes(name) ? 'skeleton' : 'reference'}/${file}`);
      const own = edits.filter(([edited]) => edited === name).map(([, ...change]) => change);
      return [file, editedText(text, own, file)];
    }));
    const lab = findLab(number);
    const direct = listDirectTests(lab, undefined).map(({name}) => name);
    const only = [...ONE_PER_LAB, ...tests, ...direct];
    return grader.grade(folder, {labs: [lab], policy, only, hasOneSeed: true});
  }

  function suspectsByProblem({labs: [lab]}: Grade): readonly (readonly string[])[] {
    return findMistakes(lab!)
      .map(({failures}) => findSuspects(lab!, failures).places.map(({name}) => name));
  }

  function bothTexts(grade: Grade): readonly string[] {
    return [studentPage(grade, 'kit'), summaryOf(grade, {showsTotal: true})];
  }

  it('names no suspect for a problem that was not searched', async () => {
    const grade = await gradeLab('5', ['one-vote-3', 'one-vote-8', 'split-vote'], {edits: [
      ['election', OBSERVES, `const early = state.votedFor; ${OBSERVES}`],
      ['election', 'state.votedFor === null || state.votedFor', 'early === null || early'],
    ]});
    const [first, ...later] = suspectsByProblem(grade);
    expect(first![0]).to.equal('handleRequestVote');
    expect(later).to.not.deep.equal([]);
    expect(later.flat()).to.deep.equal([]);
  });

  it('does not put the function of a second mistake first', async () => {
    const grade = await gradeLab('5', ['winner', 'old-votes', 'every-election'], {edits: [
      ['election', 'lastLogTerm > state.log.lastTerm\n    || (', '('],
      ['election', '\'candidate\' || results.term !== state.currentTerm', '\'candidate\''],
    ]});
    expect(suspectsByProblem(grade)[0]![0]).to.equal('receiveRequestVoteResults');
  });

  it('names three suspects at most', async () => {
    const {labs: [lab]} = await gradeLab('1', ['append', 'array-out'], {
      edits: [['log', 'return this.entries.slice(', 'return this.entries.splice(']],
    });
    expect(lab!.fixFirst?.place).to.include('entriesFrom');
    expect(lab!.fixFirst?.otherPlaces).to.have.length(2);
  });

  it('blames neither lab 3 nor an untouched lab 2 for a commitIndex that falls', async () => {
    const grade = await gradeLab('4', ['learn-12'], {
      edits: [['commit', 'Math.max(state.commitIndex, ', '(']], untouched: LAB_2,
    });
    expect(suspectsByProblem(grade)).to.deep.equal([['learnCommitIndex']]);
    for (const text of bothTexts(grade)) expect(text).to.not.match(/lab 2|earlier mistake/i);
  });

  it('says that a test needs an untouched lab', async () => {
    const grade = await gradeLab('3', ['own-network'], {untouched: LAB_2});
    for (const text of bothTexts(grade)) {
      expect(text).to.include('Lab 2 is not finished').and.include('one test needs that code')
        .and.not.match(/still broken|earlier mistake/);
    }
  });

  it('says the same of an unfinished lab if one of its hidden tests fails', async () => {
    const edits: readonly Edit[] = [['framing', 'return frames;', 'return [];']];
    const cases = [
      [{untouched: ['network']}, 'Lab 2 is not finished'],
      [{missing: ['network']}, 'do not include network.ts'],
    ] as const;
    for (const [changes, notice] of cases) {
      const grade = await gradeLab('3', ['own-network', 'sizes'], {...changes, edits});
      for (const text of bothTexts(feedbackOf(grade))) expect(text).to.include(notice);
    }
  });

  it('does not call an untouched part broken for a mistake in a file that it shares', async () => {
    const grade = await gradeLab('7', ['discard-1', 'retried'], {
      edits: [['log', 'Index + this.entries.length;', 'Index + this.entries.length + 1;']],
      untouched: ['compaction'],
    });
    for (const text of bothTexts(grade)) expect(text).to.include('Lab 1 is still broken');
  });

  it('names an unwritten function beside a mistake', async () => {
    const grade = await gradeLab('4', ['majority-2', 'majority-3'], {edits: [
      ['commit', 'import type {', 'import {todo} from \'#raft\';\nimport type {'],
      ['commit', LEARNS, 'todo(4, \'learnCommitIndex\');'],
      ['commit', 'Math.floor(servers.length / 2)', '0'],
    ]});
    for (const text of bothTexts(grade)) {
      expect(text).to.include('Lab 4 needs code that is not written yet: learnCommitIndex()')
        .and.include('advanceCommitIndex');
    }
  });
});
