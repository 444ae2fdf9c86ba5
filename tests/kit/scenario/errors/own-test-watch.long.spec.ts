/** A failure of a student's own scenario has the test's line, and blames the right side. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import {ownScenarios} from '../../../../harness/runner/own-scenarios';
import {runSeed} from '../../../../harness/scenario/run';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {copyOf, edit, flotilla} from '../../cli/run-flotilla';

const ONE = 'await cluster.one("x", {servers: 3})';
const LEADER = 'await cluster.checkOneLeader()';

/** The line after '>' has the mistake. */
const MISTAKES: readonly (readonly [body: string, says: string, lab?: number])[] = [
  [`cluster.isolate(${LEADER}) > ${ONE}`, 'Write {servers: 2}, or bring them back'],
  [`cluster.crash("S1") > ${ONE}`, 'only 2 of 3'],
  [`cluster.pause("S1") > ${ONE}`, 'only 2 of 3'],
  [`cluster.partition(["S1"], ["S2", "S3"]) > ${ONE}`, 'only 2 of 3'],
  [`cluster.isolate("S1", "S2") > ${LEADER}`, 'only 1 of 3 can take part, which is no majority'],
  [' > await cluster.one("x", {servers: 5})', 'the cluster has only 3'],
  [` > ${LEADER}`, 'no timers before lab 6', 5],
  [' > await cluster.one("x", 2)', 'an object, such as {servers: 2}'],
  [' > await cluster.one("x")', 'passes nothing to cluster.one()'],
  [' > await cluster.wait(1, 3)', 'an object, such as {servers: 3}'],
  [' > await cluster.runFor()', 'it takes milliseconds'],
  [' > cluster.isolate(0)', '0 to cluster.isolate() — it takes one of the names S1, S2, S3'],
  [' > cluster.crash("S4")', 'passes "S4" to cluster.crash()'],
  [' > cluster.partition("S1", "S2")', 'it takes lists'],
  [` > cluster.checkOneLeader()\n${ONE}`, 'write await before cluster.checkOneLeader'],
  [' > const leader = cluster.checkOneLeader()\ncluster.isolate(leader)', 'write await before'],
  [`${LEADER} > cluster.one("x", {servers: 3})`, 'for one(…) — write await before cluster.one'],
  [' > await cluster.restart("S1")', 'S1 is up already'],
  [' > cluster.disconnect("S1")', 'disconnect is not a function'],
  [`const leader = ${LEADER} > cluster.expectRole(leader, "follower")`, 'Would correct servers'],
  [`${LEADER} > await cluster.wait(7, {servers: 3})`, 'Would correct servers'],
  [`${LEADER}; cluster.hold({}) > ${ONE}`, 'Would correct servers'],
];
/** The marked line of a body is this one in its file. */
const MARKED_LINE = 4;

describe('a student\'s own scenario', () => {
  const host = new InProcessHost();
  let copy: ReturnType<typeof copyOf>;
  let count = 0;
  before(() => { copy = copyOf('reference'); });
  after(async () => {
    await host.close();
    copy.clean();
  });

  /** Node.js loads a file once, so each test gets a new name. */
  function writeTest(folder: string, body: string, lab = 6): string {
    const name = `tests/own-${++count}.spec.ts`;
    const kit = JSON.stringify(path.join(root, 'harness/scenario'));
    fs.writeFileSync(path.join(folder, name), [
      `import {lab, scenario, section} from ${kit};`,
      `lab(${lab}, '${lab === 6 ? 'timing' : 'election'}', () => section('§5', 'own', () => ` +
        `scenario('watched ${count}', {points: 0, servers: 3}, async ({cluster}) => {`,
      ...body.split(' > '), '})));',
    ].join('\n'));
    return name;
  }

  async function failureOf(
    folder: string, body: string, lab?: number,
  ): Promise<FailureParts | undefined> {
    const name = writeTest(folder, body, lab);
    const subject = {name: 'skeleton', folder};
    const [test] = ownScenarios(subject);
    const parts = (await runSeed(test!, {subject, host, seed: 1})).outcome.failure?.parts;
    fs.rmSync(path.join(folder, name));
    const place = `skeleton/${name}:${MARKED_LINE}`;
    if (parts !== undefined) expect(parts.stack?.at(-1)).to.equal(place);
    return parts;
  }

  for (const [body, says, lab] of MISTAKES) {
    it(`gets its line, and no suspect: ${body.replace('\n', '; ').trim()}`, async () => {
      const parts = await failureOf(copy.path, body, lab);
      expect(`${parts?.claim} ${parts?.hint}`).to.include(says);
      expect(parts).to.include({namesItsMistake: true}).and.not.have.property('places');
    });
  }

  it('may await a call later', async () => {
    const body = 'const time = cluster.runFor(9); cluster.crash("S1") > await time';
    expect(await failureOf(copy.path, body)).to.equal(undefined);
  });

  it('still blames servers that fail to do what they owe', async () => {
    const broken = copyOf('reference');
    edit(broken.path, 'election.ts', 'export function becomeLeader(server: RaftServer): void {',
      'export function becomeLeader(server: RaftServer): void { if (server) return;');
    const parts = await failureOf(broken.path, ` > ${LEADER}`).finally(() => broken.clean());
    expect(parts?.claim).to.match(/^No leader/);
    expect(parts).to.have.property('places');
  });

  it('is quoted by the command, which also reports its type errors', () => {
    const name = writeTest(copy.path, ' > await cluster.one("x", 2)');
    const {out} = flotilla(['test', 'mine', '--subject', copy.path]);
    fs.rmSync(path.join(copy.path, name));
    expect(out).to.include('> 4 | await cluster.one("x", 2)').and.include(`${name}:4:24  TS2345`);
    expect(out).to.not.match(/Fix first|Suspects|Guesses/);
  });
});
