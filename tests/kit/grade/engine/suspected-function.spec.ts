/** A graded report names a function, unless that would mean waiting for a dead process again. */
import {expect} from 'chai';
import fs from 'node:fs';
import type {Finding} from '../../../../harness/grade/engine/finding';
import {functionToFixOn} from '../../../../harness/grade/engine/suspected-function';
import {tasksOf} from '../../../../harness/grade/engine/tasks';
import type {Stage} from '../../../../harness/grade/sandbox/stage';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Reach} from '../../../../harness/host/reach';
import {scripts} from '../../../../harness/host/surroundings';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findLab} from '../../../../harness/scenario/labs';
import {layOver} from '../../freedoms/lay-over';

/** One test of lab 1 fails, and the grader has noted this rule with the cause 'process'. */
async function placeAfter(rule: string): Promise<string | undefined> {
  const id = 'checks no entry';
  const edits = {'log.ts': [['checkEntry(entry, \'entry\', this.lastTerm);', '']]} as const;
  const subject = layOver({id, change: id, edits});
  // A real stage has each compiled file beside its source.
  const source = subject.overlay!['log.ts']!;
  fs.writeFileSync(source.replace(/ts$/, 'js'), scripts.compile(source));
  const stage: Partial<Record<keyof Stage, unknown>> = {
    subject,
    newHost: () => new InProcessHost({reach: new Reach()}),
  };
  const task = tasksOf(findLab('1'), DEFAULT_POLICY)
    .find(({definition}) => definition.name === 'bad-term-4')!;
  const finding: Finding =
    {task, verdict: 'failed', seedsRun: 1, seedsPassed: 0, told: {cause: 'process', rule}};
  const named = await functionToFixOn(
    stage as Stage, [finding], {compile: () => Promise.resolve()});
  return named?.found.place;
}

describe('the function to fix in a graded report', () => {
  it('is named after a malformed message', async () => {
    expect(await placeAfter('known-shapes')).to.include('log.ts');
  });

  it('is left out after a process has died', async () => {
    expect(await placeAfter('process-answers')).to.equal(undefined);
  });
});
