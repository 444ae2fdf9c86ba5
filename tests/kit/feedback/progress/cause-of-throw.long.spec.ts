/** An error is reported with its likely cause: an old timer, or state that two clients share. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import type {Edit} from '../../mutants/edited-text';
import {layOver} from '../../mutants/lay-over';
import {asMutant} from '../../mutants/steps/direct-mutants';

const ENDED = 'leadershipEnded(): void {';
const ONLY_FOR_LEADERS: Edit = [
  'private onHeartbeat(): void {',
  'private onHeartbeat(): void { if (this.server.state.role !== "leader") throw new TypeError();',
];

const OLD_TIMERS: Readonly<Record<string, Edit>> = {
  'no clearInterval': [`${ENDED}\n    clearInterval(this.heartbeatTimer);`, ENDED],
  'an interval whose handle is not kept': ['this.heartbeatTimer = setInterval(', 'setInterval('],
  'a chain of slow retries': ['this.conversations.clear();', `
    const retry = (): void => {
      this.onHeartbeat();
      setTimeout(retry, this.server.settings.rpcTimeoutMs);
    };
    retry();`],
};

describe('an error after leadershipEnded', () => {
  const host = new InProcessHost({});
  after(() => host.close());

  /** @param mistake must differ for other edits, because it names the mutant's file. */
  async function failureOf(
    name: string, mistake: string, edits: readonly Edit[], file = 'timing.ts',
  ): Promise<FailureParts> {
    const mutant = asMutant({
      lab: 6, file, mistake, test: name, edits, harms: 'progress', says: '',
    });
    const test = registry.find(findLab('6'), name);
    const {shown} = await resultOf(test, {subject: layOver(mutant), host, explain: false});
    expect(shown.failure?.parts.claim).to.include('threw TypeError');
    return shown.failure!.parts;
  }

  for (const [slip, edit] of Object.entries(OLD_TIMERS)) {
    for (const name of ['direct-timer-after-leading', 'direct-leads-again']) {
      it(`is put down to an old timer in ${name}, for ${slip}`, async () => {
        const {origin, functions} = await failureOf(name, slip, [edit, ONLY_FOR_LEADERS]);

        expect(origin?.text).to.include('its heartbeats or retries seem to go on');
        expect(origin?.hint).to.include('clearInterval');
        expect(functions).to.deep.equal(['timing.leadershipEnded']);
      });
    }
  }

  for (const method of ['leadershipEnded', 'onElectionTimeout']) {
    it(`has no such cause if ${method} throws it`, async () => {
      const start = `${method}(): void {`;
      const {origin} = await failureOf(
        'direct-timer-after-leading', method, [[start, `${start} throw new TypeError();`]]);

      expect(origin).to.equal(undefined);
    });
  }

  it('is not put down to timing.ts if a timer of reads.ts throws it', async () => {
    const {origin, functions = []} = await failureOf('direct-reads-lead-again', 'a round timer', [[
      'this.round++;',
      'this.round++; setTimeout(() => { if (this.server.state.role !== "leader") ' +
        'throw new TypeError(); }, 100);',
    ]], 'reads.ts');

    expect(origin).to.equal(undefined);
    expect(functions).not.to.include('timing.leadershipEnded');
  });
});

describe('an error while two clients run in one process', () => {
  const host = new InProcessHost({});
  after(() => host.close());

  for (const [how, statement] of Object.entries({
    thrown: 'throw new TypeError()', rejected: 'void Promise.reject(new TypeError())',
  })) {
    it(`is no server's, and gets a hint about shared state, if it is ${how}`, async () => {
      const subject = layOver(asMutant({
        lab: 7, file: 'kv-client.ts', mistake: `has one flag, ${how}`, test: 'two-clients',
        harms: 'progress', says: '', edits: [
          ['const REST_SHARE', 'let isBusy = false;\nconst REST_SHARE'],
          ['const {clientId} = this;', 'const {clientId} = this; const isTaken = isBusy; ' +
            `isBusy = true; setTimeout(() => { if (isTaken) ${statement}; });`],
        ],
      }));
      const test = registry.find(findLab('7'), 'two-clients');
      const {parts} = (await resultOf(test, {subject, host})).shown.failure!;

      expect(`${parts.claim} ${parts.why?.text}`).to.include('TypeError').and.not.include('server');
      expect(parts.hint).to.include('static field');
    });
  }
});
