/** The claim of a direct test gives the setting that its numbers come from. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import type {Edit} from '../../mutants/edited-text';
import {layOver} from '../../mutants/lay-over';
import {asMutant} from '../../mutants/steps/direct-mutants';

interface Slip {
  readonly lab: number;
  readonly file: string;
  readonly mistake: string;
  readonly edit: Edit;
  readonly settingsByTest: Readonly<Record<string, string>>;
}

const TIMING = {lab: 6, file: 'timing.ts'};
const T = 'T is 1200 ms';
const INTERVAL = 'heartbeatIntervalMs is 200';
const RPC_TIMEOUT = 'rpcTimeoutMs is 800';

const SLIPS: readonly Slip[] = [
  {
    ...TIMING, mistake: 'takes T from the page',
    edit: ['const {electionTimeoutMs} = this.server.settings;', 'const electionTimeoutMs = 500;'],
    settingsByTest: {
      'direct-start': T, 'direct-restarts-timer': T, 'direct-new-timeouts': T,
      'direct-timer-after-leading': T,
    },
  },
  {
    ...TIMING, mistake: 'asks for votes every 50 ms',
    edit: ['}, this.server.settings.rpcTimeoutMs);', '}, 50);'],
    settingsByTest: {'direct-asks-again': `${T} and ${RPC_TIMEOUT}`},
  },
  {
    ...TIMING, mistake: 'takes the interval from the page',
    edit: ['this.server.settings.heartbeatIntervalMs)', '50)'],
    settingsByTest: {'direct-heartbeats': INTERVAL, 'direct-leads-again': INTERVAL},
  },
  {
    ...TIMING, mistake: 'sends a heartbeat each second',
    edit: ['this.server.settings.heartbeatIntervalMs)', '1000)'],
    settingsByTest: {'direct-busy-heartbeats': `${RPC_TIMEOUT} and ${INTERVAL}`},
  },
  {
    lab: 6, file: 'reads.ts', mistake: 'refuses a safe read',
    edit: ['(true)', '(false)'],
    settingsByTest: {'direct-read-allowed': INTERVAL},
  },
  {
    lab: 7, file: 'kv-client.ts', mistake: 'never asks again',
    edit: ['this.timer = setTimeout(then, afterMs);', 'return;'],
    settingsByTest: {'direct-client-timeout': 'requestTimeoutMs is 200'},
  },
  {
    lab: 7, file: 'kv-server.ts', mistake: 'compares the disk with null',
    edit: ['snapshotBytes === null || ', ''],
    settingsByTest: {'direct-no-snapshot': 'snapshotBytes is null and storedBytes is 5'},
  },
  {
    lab: 7, file: 'kv-server.ts', mistake: 'takes no snapshot',
    edit: ['snapshotBytes === null || ', 'true || '],
    settingsByTest: {'direct-snapshot-due': 'snapshotBytes is 1000 and storedBytes is 8'},
  },
  {
    lab: 7, file: 'transport.ts', mistake: 'has a limit of its own on frames',
    edit: ['this.parts.frameBytesMax', '1000'],
    settingsByTest: {'direct-frame-limit': 'frameBytesMax is 20'},
  },
];

describe('the claim of a direct test', () => {
  const host = new InProcessHost({});
  after(() => host.close());

  for (const {edit, settingsByTest, ...slip} of SLIPS) {
    for (const [name, settings] of Object.entries(settingsByTest)) {
      it(`gives the settings of ${name}, for code that ${slip.mistake}`, async () => {
        const test = registry.find(findLab(String(slip.lab)), name);
        const mutant = asMutant({...slip, test: name, edits: [edit], harms: 'progress', says: ''});
        const {shown} = await resultOf(test, {subject: layOver(mutant), host, explain: false});

        expect(shown.failure?.parts.claim).to.include(`. In this test, ${settings}`);
      });
    }
  }
});
