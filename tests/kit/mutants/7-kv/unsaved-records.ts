/** Mutants of driver.ts that leave out a step between a record and its message. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'driver.ts', {
  'd-never-appends': {
    mistake: 'syncs a disk to which it has not passed the records',
    harms: 'data',
    edits: [['          disk.append(effect.record);\n', '']],
    caughtBy: ['boots-alone'],
    says: /^The driver sent "hello" to S2 before its record was on the disk/,
    hint: /pass its record to disk\.append/,
  },
  'd-never-syncs-a-batch': {
    mistake: 'syncs the records of the boot only',
    harms: 'progress',
    edits: [['await this.step(input);\n      await this.sync();', 'await this.step(input);']],
    caughtBy: ['synced-first-1'],
    says: /^No /,
    hint: /call disk\.sync after the last input of a batch/,
  },
  'd-releases-during-a-rewrite': {
    mistake: 'lets out the messages that waited for a sync when it has only begun a rewrite',
    harms: 'data',
    edits: [['await this.save(() => disk.rewrite(effect.records));',
      'await this.save(async () => void disk.rewrite(effect.records));']],
    caughtBy: ['slow-disk'],
    says: /^The driver sent .* before its rewrite had resolved/,
  },
});
