/** `grade --questions` never draws its questions from a secret that students can know. */
import {expect} from 'chai';
import sinon from 'sinon';
import type {Setup} from '../../../../../harness/gradebook/commands/grade/grade-setup';
import {askForInterviews} from '../../../../../harness/gradebook/commands/grade/interviews';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';

const asking = require('../../../../../harness/gradebook/exams/ask-class') as
  typeof import('../../../../../harness/gradebook/exams/ask-class');
const planning = require('../../../../../harness/gradebook/grading/sandbox-plan') as
  typeof import('../../../../../harness/gradebook/grading/sandbox-plan');

describe('the secret of the questions for an oral check', () => {
  afterEach(() => sinon.restore());

  async function secretsOfTwoRuns(secret: string): Promise<readonly string[]> {
    sinon.stub(planning, 'planRun').resolves();
    const askClass = sinon.stub(asking, 'askClass').resolves([]);
    const run = {jobs: 1, policy: {...DEFAULT_POLICY, hiddenSeeds: {count: 2, secret}}};
    const setup: Partial<Setup> = {submissions: [], run: run as Setup['run']};
    await askForInterviews(setup as Setup, []);
    await askForInterviews(setup as Setup, []);
    return askClass.args.map(([, wanted]) => wanted.secret);
  }

  it('is new in each run if the policy has the default', async () => {
    const {secret} = DEFAULT_POLICY.hiddenSeeds;
    expect(new Set([secret, ...await secretsOfTwoRuns(secret)]).size).to.equal(3);
  });

  it('is the policy\'s own, if it has one', async () => {
    expect(await secretsOfTwoRuns('ours')).to.deep.equal(['ours', 'ours']);
  });
});
