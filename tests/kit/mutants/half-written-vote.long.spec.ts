/** Lab 7a finds a mutant of two files, whose two changes are harmless by themselves. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import type {FailureParts} from '../../../harness/world/lab-failure';
import type {Freedom} from '../freedoms/freedom';
import {layOver} from '../freedoms/lay-over';

const TWO_RECORDS: Freedom = {
  id: 'saves-term-then-vote',
  change: 'Saves a term with the previous vote, and then the new vote.',
  edits: {
    'persistence.ts': [
      ['if (vote) this.disk.append(this.vote());', `if (vote) {
        this.disk.append({currentTerm: this.server.state.currentTerm});
        this.disk.append(this.vote());
      }`],
      ['state.votedFor = record.votedFor;',
        'if (record.votedFor !== undefined) state.votedFor = record.votedFor;'],
    ],
  },
};

const REPEATS_ITS_VOTE: Freedom = {
  id: 'repeats-its-vote-unchecked',
  change: 'Grants a vote again without comparing the logs.',
  edits: {
    'election.ts': [
      ['isFree && isUpToDate', 'isFree && (isUpToDate || state.votedFor === candidateId)'],
    ],
  },
};

describe('a half-written vote', () => {
  const host = new InProcessHost();
  after(() => host.close());

  async function failureOf(...changes: readonly Freedom[]): Promise<FailureParts | undefined> {
    const scenario = registry.find(findLab('7'), 'torn-writes');
    const result = await resultOf(scenario, {subject: layOver(...changes), host, explain: false});
    return result.shown.failure?.parts;
  }

  it('fails a server that trusts it', async () => {
    const parts = await failureOf(TWO_RECORDS, REPEATS_ITS_VOTE);

    expect(parts?.claim).to.match(/^Leader Completeness/);
    expect(parts?.origin?.text).to.match(/^S\d crashed .* that it had never cast/);
    expect(parts?.places?.[0]).to.include('persistence.ts');
  });

  it('is not blamed for a vote that the server did cast', async () => {
    const parts = await failureOf(TWO_RECORDS, {
      id: 'never-compares-logs',
      change: 'Grants any vote without comparing the logs.',
      edits: {'election.ts': [['isFree && isUpToDate', 'isFree']]},
    });

    expect(parts?.claim).to.match(/^Leader Completeness/);
    expect(parts?.origin).to.equal(undefined);
  });

  it('passes a server with only one of the two changes', async () => {
    expect(await failureOf(TWO_RECORDS)).to.equal(undefined);
    expect(await failureOf(REPEATS_ITS_VOTE)).to.equal(undefined);
  });
});
