/**
 * The hints of lab 11, by the rule that broke.
 *
 * Read next: scenario/advice.ts.
 */
import type {Advice, FailedRun, HintTable} from '../../scenario/advice';
import {CODE_HINTS, contractHint} from '../../scenario/code-hints';

const PAGE = 'labs/11-shards/README.md';

function because(where: string, text: string, hint: string): Advice {
  return {why: {source: `${PAGE}, ${where}`, text}, hint};
}

const NUMBERS = 'Does the group remember a configuration number for each shard, even after it ' +
  'has dropped the shard? Do freeze, install and drop all compare it?';

const HINTS: HintTable = {
  'one-holder-at-a-time': 'Does acquire resolve only when the register holds this client\'s id? ' +
    'Do you count the lease from before the write, and take over only a lease that is over?',
  'gives-back-its-own': 'Does release check whose id is in the register before every attempt to ' +
    'write, and name the version that it has just read?',
  'asks-now-and-then': 'Does that loop pause before it tries again?',

  'command-done-once': sessionHint,
  'repeat-changes-nothing': sessionHint,
  'finds-what-was-done': 'Does install ignore a request whose configuration number it has ' +
    'already seen? Does freeze hand over all values of the shard?',
  'one-group-serves': ({parts: {claim}}) => claim.includes('on its way')
    ? 'Does handleCommand refuse every command for a frozen shard, including a get?'
    : 'Does handleCommand check that the group serves this shard? Can a late install bring back ' +
      'a shard that has left? Compare its number with the last one you saw.',
  'shard-is-served': NUMBERS,
  'late-movers-get-nothing': NUMBERS,
  'same-answer-to-each-mover': 'Does a second freeze with the same number return the same data ' +
    'as the first? Can a late drop remove a shard that has come back?',
  'forgets-what-left': because('"Rules"', 'Otherwise a group\'s memory grows with every move.',
    'Does drop delete the shard\'s values and sessions, and keep only its number?'),

  'next-before-moves': 'Does changeTo write the next configuration to the register, and check ' +
    'that the write succeeded, before it moves any shard?',
  'next-before-current': 'Does changeTo first store the configuration as the next one, and make ' +
    'it the current one only in a second write?',
  'numbers-go-up-by-one': 'Which number does your code give the next configuration?',
  'begun-is-finished': 'If the register already names a next configuration, does changeTo finish ' +
    'that one before it starts its own?',
  'right-group-is-asked': 'Does changeTo skip the shards whose group does not change? Does ' +
    'moveShard freeze and drop at the old group, and install at the new one?',
  'drop-after-arrival': 'Does moveShard await the install before it asks for the drop?',
  'hands-on-what-it-got': 'What does moveShard do if freeze returns nothing, because another ' +
    'mover has already moved the shard? Does it pass on everything else unchanged?',
  'arrives-before-current': 'Does changeTo await every move before it writes the register? Does ' +
    'moveShard also install a shard that has no keys?',
  'nobody-keeps-what-left': 'Does moveShard ask the old group to drop the shard, and await that?',
  'done-when-current': 'Can changeTo resolve although its write was refused, or after a timeout? ' +
    'Does it read the register again to make sure?',

  'operation-done-once': 'Does perform choose one serial per operation, and send that session ' +
    'with every write and every retry?',
  'tells-the-outcome': ({parts: {claim}}) => because('step 5',
    'The caller relies on the outcome. Only the group that performed the operation knows it.',
    claim.includes('no group has done it')
      ? 'Can perform resolve after a refusal or a timeout? Does each operation get a new serial?'
      : 'Does perform return the group\'s outcome unchanged, even if it is null, false, 0 or ""? ' +
        'Does it keep asking until it has one?'),
  'gets-there-in-time': waitingAdvice,
  'keeps-the-contract': run => isAboutRestart(run)
    ? 'A group restarts from the JSON of group.memory. Do you keep anything outside of it, or ' +
      'the same object in two places of it?'
    : contractHint(run),
};

export const SHARD_HINTS: readonly HintTable[] = [HINTS, CODE_HINTS];

function isAboutRestart({parts: {claim}}: FailedRun): boolean {
  return claim.includes('was the last to run') && !claim.includes('which is not plain JSON');
}

function sessionHint({steps}: FailedRun): string {
  const hasMoved = steps.some(step => step.kind === 'input' && step.input.kind === 'receive' &&
    /"install"/i.test(step.input.message));
  return hasMoved
    ? 'The shard has moved. Are its sessions part of what freeze hands over and install takes? ' +
      'Does every write check its session, even if the stored outcome is null or false?'
    : 'Does handleCommand check the session for every kind of write, and for earlier serials ' +
      'too? Does it recognise a stored outcome of null, false or 0?';
}

function waitingAdvice({parts: {form = ''}}: FailedRun): Advice {
  const never = 'Messages get lost and others crash, but everybody who keeps trying gets through.';
  if (/lock|release|write of/.test(form)) {
    return because('"Rules"', never, 'Does acquire take over when a lease has ended, and ' +
      'recognise its own id after a write that seemed to fail? Does release clear the id?');
  }
  if (/configuration|serves shard/.test(form)) {
    return because('"Rules"', never, 'If the register names a next configuration, does changeTo ' +
      'finish that move itself? Does it ask again when a group does not answer?');
  }
  return because('"Rules"', never, 'Does perform read the configuration again after a refusal or ' +
    'a timeout? Does it accept null and false as outcomes?');
}
