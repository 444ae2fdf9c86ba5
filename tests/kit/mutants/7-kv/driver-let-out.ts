/** Mistakes in the order and the receivers of a driver's effects, which no network could make. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(7, 'driver.ts', {
  'd-answers-the-latest-call': {
    mistake: 'gives each answer to the latest caller',
    harms: 'data',
    edits: [
      ['this.parts.answer(effect.callId,', 'this.parts.answer(this.lastCall,'],
      ['this.take({kind: \'call\',', 'this.lastCall = callId;\n    this.take({kind: \'call\','],
      ['  private isIdle = false;\n', '  private isIdle = false;\n  private lastCall = 0;\n'],
    ],
    caughtBy: ['one-at-a-time'],
    says: /^The driver answered call \d+, but not as the machine asked/,
  },
  'd-drops-messages-and-answers-early': {
    mistake: 'drops the messages that should wait for a sync, and lets the answers leave at once',
    harms: 'data',
    edits: [[
      '          if (this.mustSync) this.held.push(effect);\n          else this.letOut(effect);',
      '          if (!this.mustSync || effect.kind === \'result\') this.letOut(effect);',
    ]],
    caughtBy: ['driver-order'],
    says: /^The driver .* out of order/,
  },
});
