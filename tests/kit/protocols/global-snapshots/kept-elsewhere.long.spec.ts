/** A search of all schedules ends, too, if servers keep what they know outside of their state. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {exploreLab} from '../../../../harness/scenario/reruns/explored-lab';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {layOver} from '../../mutants/lay-over';

describe('a search of the schedules of lab 8', () => {
  it('ends if they are kept in a variable of the file, and says who hides it', async () => {
    const subject = layOver({
      id: 'G-kept-elsewhere', mistake: '', lab: 8, file: 'global-snapshots/snapshots.ts',
      edits: [
        {find: 'interface Recording {',
          replace: 'const kept: Record<SnapshotId, Recording> = {};\n\ninterface Recording {'},
        {find: 'Object.values(server.memory.recordings)', replace: 'Object.values(kept)'},
        {find: 'server.memory.recordings[snapshot]', replace: 'kept[snapshot]'},
        {find: 'linksTo, memory: {recordings}} = server;',
          replace: 'linksTo} = server;\n  const recordings = kept;'},
        {find: 'const {recordings} = server.memory;', replace: 'const recordings = kept;'},
      ],
      caughtBy: [], says: /^/,
    });
    const lab = findLab('global-snapshots');
    const scenario = registry.find(lab, 'every-schedule');
    const host = new InProcessHost();
    const explored = await exploreLab({lab, scenario, subject, host, statesMost: 200_000});
    await host.close();
    expect(explored.end).to.equal('states');
    expect(explored.hidden?.act.server).to.match(/^S\d$/);
    expect(explored.states).to.be.below(20_000);
  });
});
