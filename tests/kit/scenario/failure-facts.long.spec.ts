/**
 * The facts, the last steps and the hint of a failure fit what happened in its run.
 *
 * Read next: ../feedback/diagnosis/origins.long.spec.ts, for the cause.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {PLAIN} from '../../../harness/feedback/report/look';
import {renderFailure} from '../../../harness/feedback/failure/render-failure';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {layOver} from '../mutants/lay-over';
import {mutantsOf} from '../mutants/mutants-of';

describe('the text of a failure', () => {
  const host = new InProcessHost();
  after(() => host.close());

  /** The text has as few steps as a report ever shows, and is joined into one line. */
  async function failureText(
    lab: number, scenario: string, file: string, edit: readonly [find: string, replace: string],
  ): Promise<string> {
    const [mutant] = mutantsOf(lab, file, {
      [`facts-${scenario}`]: {mistake: scenario, caughtBy: [], says: /./, edits: [edit]},
    });
    const definition = registry.find(findLab(String(lab)), scenario);
    const result = await resultOf(definition, {subject: layOver(mutant!), host, explain: false});
    return renderFailure(result, {...PLAIN, linesAtMost: 1}).join(' ').replace(/ +/g, ' ');
  }

  it('shows the crash, the restart and the last records, if restore throws', async () => {
    const text = await failureText(7, 'replaced-behind', 'persistence.ts',
      ['record.from - firstIndex', 'record.from - 1']);

    expect(text).to.include('S3 was restarting, with 5 records on its disk');
    expect(text).to.include('record 5: {"from":3,');
    expect(text).to.match(/S3 crashes.* S3 restarts, .* error \(throw\)/);
    expect(text).to.include('at Persistence.restore');
  });

  it('asks for failed() and blames no timer, if a disk error is not caught', async () => {
    const text = await failureText(7, 'failing-disk-1', 'driver.ts',
      ['this.fail(error as Error);', 'throw error;']);

    expect(text).to.include('call parts.failed');
    expect(text).not.to.match(/timer(?! fires)|try again/);
  });

  it('asks for a catch, if a failed connect is not caught', async () => {
    const text = await failureText(7, 'reached-again-1', 'transport.ts',
      ['() => { this.waiting = undefined; }', 'undefined']);

    expect(text).to.include('sockets.connect rejects');
  });

  it('gives no second length for a silence that is older than the trace', async () => {
    const text = await failureText(6, 'never-gives-up', 'timing.ts',
      ['Date.now() - conversation.sentAtMs <', '0 <']);

    expect(text).to.match(/since t=\d+ms or earlier/);
    expect(text).not.to.match(/for \d+ms/);
  });
});
