/** Mistakes in driver.ts that only its start and its end show. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'driver.ts', {
  'd-does-not-wait-for-its-boot': {
    mistake: 'takes inputs while the rewrite of the boot is under way',
    harms: 'data',
    edits: [['    await this.carryOut(first);', '    void this.carryOut(first);']],
    caughtBy: ['before-start'],
    says: /^The driver carried out append "early" when append "boot" was expected/,
  },
  'd-finishes-its-batch': {
    mistake: 'gives the machine the rest of a batch after stop()',
    harms: 'nothing',
    edits: [[`
  private async step(input: MachineInput): Promise<void> {
    if (this.isOver) return;`, '  private async step(input: MachineInput): Promise<void> {']],
    caughtBy: ['stopped-1'],
    says: /^The machine was given "input 3" after stop/,
    golden: true,
  },
  'd-fails-after-its-end': {
    mistake: 'calls failed() for a sync that fails after stop()',
    harms: 'nothing',
    edits: [[`
  private fail(error: Error): void {
    if (this.isOver) return;`, '  private fail(error: Error): void {']],
    caughtBy: ['stopped-4'],
    says: /^The driver called failed\(\) after stop/,
  },
  'd-stops-at-a-stale-timer': {
    mistake: 'drops the rest of its batch when it skips a timer input',
    harms: 'progress',
    edits: [['      for (const input of batch) await this.step(input);', `
      for (const input of batch) {
        if (input.kind === 'timer' && !this.isDue()) break;
        await this.step(input);
      }`]],
    caughtBy: ['former-alarm'],
    says: /^No call of machine.step with the input "call 2"/,
    hint: /^When your code skips a timer input/,
    golden: true,
  },
});
