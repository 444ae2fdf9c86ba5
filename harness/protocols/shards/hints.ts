/**
 * The hints of lab 11, by the rule that broke.
 *
 * Read next: scenario/advice.ts.
 */
import type {Question} from '../../guests/shards/messages';
import type {Advice, FailedRun, HintTable} from '../../scenario/advice';
import {CODE_HINTS, contractHint} from '../../scenario/code-hints';

const PAGE = 'labs/11-shards/README.md';
/** A freeze, a drop and an install show how a shard left and came back. */
const MOVER_REQUESTS_SHOWN = 3;

function because(where: string, text: string, hint: string): Advice {
  return {why: {source: `${PAGE}, ${where}`, text}, hint};
}

const NUMBERS = 'Do freeze and install both store the configuration number of the shard, and ' +
  'does it stay after a drop? Do freeze, install and drop all compare it?';

const HOLDER_HINTS: Readonly<Record<string, string>> = {
  'not written': 'Does acquire resolve only when the register holds this client\'s id? What does ' +
    'it do if its write is refused?',
  'too long': 'From which moment does acquire count the lease? The id may be written as soon as ' +
    'the write is sent, and it may be old when a read finds it. Can a refused write count?',
  'taken': 'Does acquire write only if the register is empty, holds its own id, or has an ageMs ' +
    'of at least LEASE_MS? Does the write name the version of that very read?',
};

const OUTCOME_HINTS: Readonly<Record<string, string>> = {
  'not done': 'Can perform resolve after a refusal or a timeout, or after many of them?',
  'old serial': 'Does each operation get a higher serial than the one before, and does the ' +
    'client remember it? Is the clientId side.id?',
  'other': 'Does perform return the group\'s outcome unchanged, even if it is null, false, 0 or ' +
    '""? Does it keep asking until it has one?',
};

const HINTS: HintTable = {
  'one-holder-at-a-time': ({parts: {form = ''}}) => HOLDER_HINTS[form]!,
  'gives-back-its-own': 'Does release check whose id is in the register before every attempt to ' +
    'write, and name the version that it has just read?',
  'asks-now-and-then': 'Does that loop pause with wait() before it tries again, and await that?',

  'command-done-once': sessionHint,
  'repeat-changes-nothing': sessionHint,
  'finds-what-was-done': ({parts: {form}}) => form === 'after a move'
    ? 'Does install ignore a request whose configuration number it has already seen? Does ' +
      'freeze hand over all values of the shard? Does handleCommand perform every new command?'
    : 'Does handleCommand perform every new command once, on the values of this shard, and ' +
      'return that outcome? Can it take a new command for a repeat?',
  'one-group-serves': ({parts: {claim}}) => claim.includes('on its way')
    ? 'Does handleCommand refuse every command for a frozen shard, including a get?'
    : 'Does handleCommand check that the group serves this shard? Can a late install bring back ' +
      'a shard that has left? Compare its number with the last one you saw.',
  'shard-is-served': refusalAdvice,
  'late-movers-get-nothing': NUMBERS,
  'same-answer-to-each-mover': ({parts: {form}}) => form === 'first'
    ? 'Which number has startGroup or install stored for this shard, and does freeze accept a ' +
      'higher one? Has install kept the data, and can a late drop have removed it?'
    : 'Does a second freeze with the same number return the same data as the first? Can a late ' +
      'drop remove a shard that has come back?',
  'forgets-what-left': because('"Rules"', 'Otherwise a group\'s memory grows with every move.',
    'Does drop delete the shard\'s values and sessions? Does it get that far: if it first ' +
    'compares a number or a flag, has freeze stored what it expects?'),

  'next-before-moves': 'Does changeTo write the next configuration to the register, and check ' +
    'that the write succeeded, before it moves any shard? Does it move them for the number of ' +
    'the next that it has read, which may not be the wanted one?',
  'next-before-current': 'Does changeTo first store the configuration as the next one, and make ' +
    'it the current one only in a second write?',
  'numbers-go-up-by-one': ({parts: {form}}) => form === 'not cleared'
    ? 'What does changeTo write as next when all shards have arrived?'
    : 'Does changeTo write wanted unchanged? Does it first check, after every read, whether the ' +
      'current configuration has reached that number already?',
  'begun-is-finished': 'If the register already names a next configuration, does changeTo finish ' +
    'that one before it starts its own?',
  'right-group-is-asked': 'Does changeTo skip the shards whose group does not change? Does ' +
    'moveShard freeze and drop at the old group, and install at the new one?',
  'drop-after-arrival': 'Does moveShard await the install before it asks for the drop?',
  'hands-on-what-it-got': 'What does moveShard do if freeze returns nothing, because another ' +
    'mover has already moved the shard? Does it pass on everything else unchanged?',
  'arrives-before-current': 'Does changeTo await every move before it writes the register? Does ' +
    'moveShard also install a shard that has no keys?',
  'nobody-keeps-what-left': 'Does moveShard call mover.drop() for the old group, and await that?',
  'done-when-current': 'Can changeTo resolve although its write was refused, or after a timeout? ' +
    'Does it read the register again to make sure?',

  'operation-done-once': 'Does perform choose one serial per operation, and send that session ' +
    'with every write and every retry?',
  'tells-the-outcome': ({parts: {form = ''}}) => because('step 5',
    'The caller relies on the outcome. Only the group that performed the operation knows it.',
    OUTCOME_HINTS[form]!),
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

/** The steps to show are the last requests of movers that the group got for the shard. */
function refusalAdvice({parts: {claim, form}, steps}: FailedRun): Advice {
  const [, group, shard] = /^(\w+) .*? shard (\d+)/.exec(claim) ?? [];
  const hintSteps = steps.filter(step => {
    if (step.kind !== 'input' || step.box !== group || step.input.kind !== 'receive') return false;
    const asked = JSON.parse(step.input.message) as Question;
    return 'number' in asked && asked.shard === Number(shard);
  }).slice(-MOVER_REQUESTS_SHOWN).map(({sequence}) => sequence);
  if (form === 'after a late request') return {hintSteps, hint: NUMBERS};
  return {
    hintSteps,
    hint: form === 'has come'
      ? 'Does install accept this number, given the one that startGroup has stored? Does it ' +
        'store all that handleCommand checks?'
      : 'Does startGroup give each shard of this group all that handleCommand checks? Does ' +
        'handleCommand refuse only if this very shard is not here or frozen?',
  };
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

function waitingAdvice({parts: {form = '', functions = []}}: FailedRun): Advice {
  const never = 'Messages get lost and others crash, but everybody who keeps trying gets through.';
  if (functions[0] === 'shards/lock.release') {
    return because('"Rules"', never, 'Does release write null if the register holds this ' +
      'client\'s id, and name the version that it has just read? Does it end in every case?');
  }
  if (/lock|write of/.test(form)) {
    return because('"Rules"', never, 'Does acquire take over when a lease has ended, and ' +
      'recognise its own id after a write that seemed to fail? Does its write name the version ' +
      'that it has just read?');
  }
  if (/configuration|serves shard/.test(form)) {
    return because('"Rules"', never, 'If the register names a next configuration, does changeTo ' +
      'finish that move itself? Does it read the register in every round, and does each write ' +
      'name the version of that read?');
  }
  return because('"Rules"', never, 'Does perform read the configuration again after a refusal or ' +
    'a timeout? Does it accept null and false as outcomes?');
}
