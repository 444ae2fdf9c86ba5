/**
 * Another way to the start of this lab's stories: a snapshot was taken, and is complete.
 *
 * Promises: each server has as many tokens afterwards as before.
 * Read next: harness/scenario/past.ts.
 */
import type {TokenSystem} from '../../harness/protocols/global-snapshots';
import type {Past} from '../../harness/scenario';

export const AFTER_A_SNAPSHOT: Past<{readonly system: TokenSystem}> = {
  told: 'snapshot A had been completed, with tokens under way between S1 and S2',
  play: async ({system}) => {
    system.holdAll();
    await system.send('S1', 'S2', 2);
    await system.send('S2', 'S1', 2);
    await system.startSnapshot('S2');
    await system.complete();
  },
};
