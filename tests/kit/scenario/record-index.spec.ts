/**
 * A record with a wrong first index is blamed on the function that wrote it.
 *
 * Read next: harness/protocols/raft/origins/record-index.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {layOver} from '../freedoms/lay-over';

async function failureAfterSaving(from: string) {
  const id = `saves ${from}`;
  const subject = layOver({
    id, change: id,
    edits: {'persistence.ts': [['log as LogRecord & Json', `{...log, from: ${from}}`]]},
  });
  const host = new InProcessHost();
  const {shown} = await resultOf(registry.find(findLab('7'), 'restored-12'), {subject, host})
    .finally(() => host.close());
  return shown.failure!.parts;
}

describe('the first index of a record', () => {
  it('is blamed on answer if it is too high', async () => {
    const {origin, places} = await failureAfterSaving('log.from + 1');
    expect(origin?.text).to.include('index 1 on. But answer saved those entries with "from":2.');
    expect(places?.[0]).to.match(/^answer /);
  });

  it('may count from 0', async () => {
    const {origin} = await failureAfterSaving('log.from - 1');
    expect(origin?.text ?? '').to.not.include('But answer saved');
  });
});
