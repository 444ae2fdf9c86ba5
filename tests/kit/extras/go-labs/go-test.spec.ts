/** The pieces of `flotilla go-test` that need no Go. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {
  failureGroupLines, groupFailures,
} from '../../../../harness/extras/go-labs/go-test/failure-groups';
import {runAllSeeds} from '../../../../harness/extras/go-labs/go-test/seeded-runs';
import type {GoTestRun} from '../../../../harness/extras/go-labs/go-test/test-program';
import {expectTestedPackage} from '../../../../harness/extras/go-labs/go-test/tested-package';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {WrongUse} from '../../../../harness/system/wrong-use';

const FAILED: GoTestRun =
  {test: 'TestA', seed: 1, verdict: 'fail', place: 'test.go:9', seconds: 1, folder: 'kept'};

describe('go-test without Go', () => {
  it('reports by seed and test, in whichever order the runs end', async () => {
    await fc.assert(fc.property(fc.scheduler(), async scheduler => {
      const reported: string[] = [];
      await scheduler.waitFor(runAllSeeds({
        tests: ['A', 'B', 'C'], seeds: [4, 5], jobs: 3,
        run: job => scheduler.schedule(Promise.resolve({...FAILED, ...job})),
        async report({test, seed}) {
          await scheduler.schedule(Promise.resolve());
          reported.push(test + seed);
        },
      }));
      expect(reported.join(' ')).to.equal('A4 B4 C4 A5 B5 C5');
    }), {seed: 1, numRuns: 30});
  });

  it('groups failures that differ only in their values, the most frequent first', () => {
    const asked = {packageFolder: '/my labs/kv', options: {}, ownFlags: []};
    const lines = groupFailures([
      {...FAILED, message: 'no leader\u001b[2J'},
      {...FAILED, seed: 2, message: 'Get(xyz) gave "a" at index 7'},
      {...FAILED, seed: 3, message: 'Get(k) gave "b c" at index 81', test: 'TestB'},
    ]).flatMap(runs => failureGroupLines(runs, asked));
    expect(lines.slice(1, 6)).to.deep.equal([
      '2 runs: test.go:9: Get(xyz) gave "a" at index 7', '  TestA, seed 2', '  TestB, seed 3',
      '  Output  kept', '  Repeat  npx flotilla go-test "/my labs/kv" --test TestA --seed 2',
    ]);
    expect(lines[7]).to.include('1 run: test.go:9: no leader').and.not.include('\u001b');
  });

  it('lists slow runs last, apart from the failures with the same message', () => {
    const slow = {...FAILED, lostTime: {delayCount: 2, lostNs: 4e7, fromNs: 0, untilNs: 4e7}};
    expect(groupFailures([slow, FAILED, slow])).to.deep.equal([[FAILED], [slow, slow]]);
  });

  it('says in one line why a folder cannot be tested', () => {
    const checkout = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-go-test-'));
    const files = ['mr/mr_test.go', 'main/mrworker.go', 'raft1/a_test.go', 'kvraft1/rsm/a_test.go'];
    writeFilesInto(checkout, files.map(file => [`src/${file}`, Buffer.alloc(0)] as const));
    const reasonsByFolder = {
      '': 'src/raft1, src/kvraft1/rsm', 'src/mr': 'MapReduce', 'src/main': 'MapReduce',
      'src/kvraft1': 'no _test.go', 'src/raft': 'no folder',
    };
    try {
      for (const [folder, reason] of Object.entries(reasonsByFolder)) {
        expect(() => expectTestedPackage(path.join(checkout, folder))).to.throw(WrongUse, reason);
      }
    } finally {
      fs.rmSync(checkout, {recursive: true});
    }
  });
});
