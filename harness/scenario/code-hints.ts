/**
 * Hints for the rules that any code can break, whatever its protocol.
 *
 * Read next: advice.ts.
 */
import {lastInput} from './advice';
import type {FailedRun, HintTable} from './advice';

const THROWN_HINT = 'Which value in that line is not what the code expects? Which of your ' +
  'functions gave it that value?';
const LOST_THIS = 'A method loses its `this` when you pass it on as a value, as in ' +
  'setTimeout(object.method, ms). Does each of your callbacks call its method from an arrow ' +
  'function?';

export const REJECTION_HINT = 'Which promise is rejected there? If that error can happen in a ' +
  'correct run, where does your code catch it? If it cannot, why was it thrown?';

export const CODE_HINTS: HintTable = {
  'survives-every-input': thrownHint,
  'keeps-the-contract': contractHint,
  'handles-its-rejections': REJECTION_HINT,
  'same-commands-same-state': 'Can you compute that value from the commands alone? Each server ' +
    'applies them at a different time.',
  'needs-only-messages-disk-and-clock': 'Can you do the same with a message, the disk or a timer?',
  'finishes-each-input': 'What must change for that loop to end? Messages and timers arrive only ' +
    'after your function has returned.',
  'timers-take-time': 'Which delay does that timer get? Can it be 0, negative or NaN?',
  'timers-do-not-multiply': 'When that line sets a timer, which clearTimeout or clearInterval ' +
    'stops the previous one?',
  'few-effects-of-an-input': 'Which loop sends or writes here, and what should end it?',
  'events-come-to-an-end': 'Which message or timer causes more than one new message or timer?',
  'sends-to-known-servers': ({parts: {claim}}) => (/ to "\d+"/.test(claim)
    ? 'That looks like a position in an array. Does a loop use `for … in` instead of `for … of`?'
    : 'Where does the name of the receiver come from? Can it be undefined?'),
  'known-shapes': 'Compare that value with its type, field by field. Which field differs?',
  'servers-come-to-rest': {
    why: {
      source: '§5.3',
      text: 'Messages that cause each other without end keep the servers busy for nothing.',
    },
    hint: 'Which answer makes your code send again, although nothing is left to send?',
  },
};

export function thrownHint(run: FailedRun): string {
  const {claim, stack = []} = run.parts;
  if (claim.includes("of 'this' as it is")) return LOST_THIS;
  // A timer calls its callback with null as `this`. The frame then has no class in its name.
  const isInCallback = lastInput(run)?.kind === 'timer' && stack.length <= 1 &&
    !/^\w+\.\w+ \(/.test(stack[0] ?? '');
  if (!isInCallback || !/Cannot (read|set) properties of null/.test(claim)) return THROWN_HINT;
  return stack.length === 0 ? LOST_THIS
    : `Which value in that line is null? It may be \`this\`. ${LOST_THIS}`;
}

export function contractHint({parts: {claim}}: FailedRun): string {
  if (claim.includes('plain JSON')) {
    return 'Plain JSON has only objects, arrays, strings, numbers, booleans and null. How can ' +
      'you store that value with these, and where does it come from?';
  }
  if (claim.includes('returned a promise')) return 'Does that function have to be async?';
  return 'On which path through your code does that function break this rule?';
}
