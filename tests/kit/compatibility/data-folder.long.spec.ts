/**
 * A cluster's data folder from an earlier release: today's servers open it, and have every value.
 *
 * One was stopped, the other killed in the middle of writes; both have a snapshot and records
 * behind it.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {prepareMemberServers} from '../../../harness/extras/real-cluster/members/member-servers';
import {loadOwnServers} from '../../../harness/extras/real-cluster/own-servers';
import {TIMING_SERVERS} from '../../../harness/extras/real-cluster/timing/timing-servers';
import {findSubject} from '../../../harness/scenario/subject';
import {casesToTest} from '../full-size';
import {RealCluster} from '../extras/real-cluster/real-cluster';
import {releasesWith, unpacked} from './fixtures';

/** A null is a key that was deleted. */
type Answers = Readonly<Record<string, Readonly<Record<string, string | null>>>>;

/** Usually the releases take turns with them. */
const ENDINGS = ['killed', 'stopped'];

for (const [n, release] of releasesWith('data').entries()) {
  describe(`a data folder of ${release}`, () => {
    const data = unpacked(release, 'data');

    for (const ending of casesToTest({usual: [ENDINGS[n % ENDINGS.length]!], full: ENDINGS})) {
      it(`opens after its cluster was ${ending}, with every acknowledged value`, async () => {
        const answers = JSON.parse(
          fs.readFileSync(path.join(data.folder, 'answers.json'), 'utf8')) as Answers;
        const expected = answers[ending] ?? {};
        expect(Object.keys(expected)).to.have.length.above(40);

        const real = await RealCluster.make({data: path.join(data.folder, ending)});
        try {
          await real.start();
          expect(await valuesOf(real, Object.keys(expected))).to.deep.equal(expected);
        } finally {
          await real.remove();
        }
      });
    }
  });
}

describe('a data folder of lab 12', () => {
  const stored = unpacked('own-data-1', 'data');

  it('opens with every value of its snapshot and of its commands', async () => {
    const at = (name: string): string => path.join(stored.folder, name);
    const expected = JSON.parse(fs.readFileSync(at('answers.json'), 'utf8')) as Answers[string];
    const subject = at('subject');
    const own = await loadOwnServers(findSubject(subject));
    const real = await RealCluster.make({own, servers: 1, subject, data: at('data')});
    try {
      await real.start();
      expect(await valuesOf(real, Object.keys(expected))).to.deep.equal(expected);
    } finally {
      await real.remove();
    }
  });
});

describe('a data folder of lab 6', () => {
  const stored = unpacked('timing-data-1', 'data');

  it('opens with every value of its log', async () => {
    const at = (name: string): string => path.join(stored.folder, name);
    const expected = JSON.parse(fs.readFileSync(at('answers.json'), 'utf8')) as Answers[string];
    const real = await RealCluster.make({own: TIMING_SERVERS, data: at('data')});
    try {
      await real.start();
      expect(await valuesOf(real, Object.keys(expected))).to.deep.equal(expected);
    } finally {
      await real.remove();
    }
  });
});

describe('a data folder of lab 13', () => {
  const stored = unpacked('members-data-1', 'data');

  it('opens with the members and values of its snapshot and of its log', async () => {
    const at = (name: string): string => path.join(stored.folder, name);
    const expected = JSON.parse(fs.readFileSync(at('answers.json'), 'utf8')) as Answers[string];
    const {servers, kind} = prepareMemberServers(findSubject('reference'));
    const real = await RealCluster.make({servers, kind: kind!, data: at('data')});
    try {
      await real.start();
      expect(await valuesOf(real, Object.keys(expected))).to.deep.equal(expected);
      expect(await real.ask(client => client.call('RAFT', 'MEMBERS')))
        .to.equal('voters S2 S3 S4, learners S5, spares S1 S6');
    } finally {
      await real.remove();
    }
  });
});

function valuesOf(
  real: RealCluster, keys: readonly string[],
): Promise<Record<string, string | null>> {
  return real.ask(async client => {
    const values: Record<string, string | null> = {};
    for (const key of keys) values[key] = await client.get(key);
    return values;
  });
}
