/**
 * The rules of lab 11.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import type {RuleRows} from '../row';

const SESSIONS = 'Does handleCommand check the session of every write, for earlier serials too, ' +
  'even if the stored outcome is null, false or 0? Do the sessions move with their shard?';
const NUMBERS = 'Do freeze and install both store the configuration number of the shard, and ' +
  'does it stay after a drop? Do freeze, install and drop all compare it?';

export const SHARD_RULES = {
  'arrives-before-current': {
    title: 'A mover makes a configuration current before its shards have arrived',
    harm: 'progress',
    hint: 'Does changeTo await every move before it writes the register? Does moveShard also ' +
      'install a shard that has no keys?',
    cases: [
      {
        form: /^with values$/, harm: 'data',
        when: 'a shard with values has not arrived, because no later mover would fetch it',
      },
    ],
  },
  'asks-now-and-then': {
    title: 'A client asks too often while it waits',
    harm: 'nothing',
    hint: 'Does that loop pause with wait() before it tries again, and await that?',
  },
  'begun-is-finished': {
    title: 'A mover withdraws a configuration that the register already names',
    harm: 'data',
    hint: 'If the register already names a next configuration, does changeTo finish that one ' +
      'before it starts its own?',
  },
  'command-done-once': {
    title: 'A group answers a repeated command with a different outcome',
    harm: 'data', isDamage: true, hint: SESSIONS,
  },
  'done-when-current': {
    title: 'A mover finishes before its configuration is current',
    harm: 'progress',
    hint: 'Can changeTo resolve although its write was refused, or after a timeout? Does it read ' +
      'the register again to make sure?',
  },
  'drop-after-arrival': {
    title: 'A mover drops a shard before another group has it',
    harm: 'data',
    hint: 'Does moveShard await the install before it asks for the drop?',
  },
  'each-shard-has-a-group': {
    title: 'The placement does not give every shard a valid group',
    harm: 'progress',
  },
  'few-moves': {
    title: 'The placement moves more shards than necessary',
    harm: 'nothing',
  },
  'finds-what-was-done': {
    title: 'A group gives an answer that does not reflect the earlier writes',
    harm: 'data', isDamage: true,
    hint: 'Does handleCommand perform every new command once, on the values of this shard, and ' +
      'return that outcome? Can it mistake a new command for a retry?',
    cases: [
      {
        form: /^after a move$/,
        hint: 'Does install ignore a request whose configuration number it has already seen? ' +
          'Does freeze hand over all values of the shard? Does handleCommand perform every new ' +
          'command?',
      },
    ],
  },
  'forgets-what-left': {
    title: 'A group keeps data from a shard that it has dropped',
    harm: 'nothing',
    why: {
      source: 'labs/11-shards/README.md, "Rules"',
      text: 'Otherwise a group\'s memory grows with every move.',
    },
    hint: 'Does drop delete the shard\'s values and sessions? Does it get that far: if it first ' +
      'compares a number or a flag, has freeze stored what it expects?',
  },
  'gives-back-its-own': {
    title: 'A client releases a lock that another client holds',
    harm: 'data',
    hint: 'Does release check whose id is in the register before every attempt to write, and ' +
      'name the version that it has just read?',
  },
  'hands-on-what-it-got': {
    title: 'A mover delivers shard data that the old group did not hand over',
    harm: 'data',
    hint: 'What does moveShard do if freeze returns nothing, because another mover has already ' +
      'moved the shard? Does it pass on everything else unchanged?',
  },
  'late-movers-get-nothing': {
    title: 'A group hands over a shard for a stale or invalid request',
    harm: 'progress', hint: NUMBERS,
    cases: [
      {
        form: /^dropped$/, harm: 'nothing',
        when: 'the group hands over a copy that it should have dropped',
      },
    ],
  },
  'mover-makes-progress': {
    title: 'A mover stops making progress',
    harm: 'progress',
  },
  'next-before-current': {
    title: 'A mover makes a configuration current that was not the next one',
    harm: 'data',
    hint: 'Does changeTo first store the configuration as the next one, and make it the current ' +
      'one only in a second write?',
  },
  'next-before-moves': {
    title: 'A mover moves a shard for a configuration that is not the next one',
    harm: 'progress',
    hint: 'Does changeTo write the next configuration to the register, and check that the write ' +
      'succeeded, before it moves any shard? Does it use the number of the `next` that it has ' +
      'read, which may differ from `wanted`?',
    cases: [
      {
        form: /^unannounced$/, harm: 'data',
        when: 'a shard is frozen while the register names no next configuration',
      },
      {
        form: /^own number$/, harm: 'nothing',
        when: 'the mover uses its own number for an earlier change, and strands no shard',
      },
    ],
  },
  'nobody-keeps-what-left': {
    title: 'A mover leaves a copy of a shard with its old group',
    harm: 'nothing',
    hint: 'Does moveShard call mover.drop() for the old group, and await that?',
  },
  'numbers-go-up-by-one': {
    title: 'A mover stores a next configuration with the wrong number',
    harm: 'progress',
    hint: 'Does changeTo write wanted unchanged? Does it first check, after every read, whether ' +
      'the current configuration has reached that number already?',
    cases: [
      {
        form: /^not cleared$/,
        hint: 'What does changeTo write as next when all shards have arrived?',
      },
    ],
  },
  'one-group-serves': {
    title: 'A group performs a command for a shard that it does not serve',
    harm: 'data', isDamage: true,
    hint: 'Does handleCommand refuse every command, including a get, for a shard that is frozen ' +
      'or not here? Can a late install bring back a shard that has left?',
  },
  'one-holder-at-a-time': {
    title: 'Two clients hold the lock at the same time',
    harm: 'data', isDamage: true,
    cases: [
      {
        form: /^not written$/,
        hint: 'Does acquire resolve only when the register holds this client\'s id? What does it ' +
          'do if its write is refused?',
      },
      {
        form: /^too long$/,
        hint: 'From which moment does acquire count the lease? The id may be written as soon as ' +
          'the write is sent, and it may be old when a read finds it. Can a refused write count?',
      },
      {
        form: /^taken$/,
        hint: 'Does acquire write only if the register is empty, holds its own id, or has an ' +
          'ageMs of at least LEASE_MS? Does the write name the version of that same read?',
      },
    ],
  },
  'operation-done-once': {
    title: 'A client\'s operation is performed twice',
    harm: 'data', isDamage: true,
    hint: 'Does perform() choose one serial per operation, and send that session with every ' +
      'write and every retry?',
  },
  'repeat-changes-nothing': {
    title: 'A group performs a repeated write a second time',
    harm: 'data', hint: SESSIONS,
  },
  'right-group-is-asked': {
    title: 'A mover asks the wrong group, or moves a shard that should stay',
    harm: 'progress',
    hint: 'Does changeTo skip the shards whose group does not change? Does moveShard freeze and ' +
      'drop at the old group, and install at the new one?',
    cases: [
      {
        form: /^(?:frozen to stay|install elsewhere)$/, harm: 'data',
        when: 'the mover freezes a shard that stays, or delivers one to the wrong group',
      },
      {
        form: /^freeze elsewhere$/, harm: 'nothing',
        when: 'the mover only asks a group to freeze a shard that is not there',
      },
    ],
  },
  'same-answer-to-each-mover': {
    title: 'A group hands over missing or wrong data for a shard',
    harm: 'data',
    hint: 'Does a second freeze with the same number return the same data as the first? Can a ' +
      'late drop remove a shard that has come back?',
    cases: [
      {
        form: /^other data$/, harm: 'nothing',
        when: 'the group only hands over other data than the first time',
      },
      {
        form: /^first$/,
        hint: 'Which number has startGroup or install stored for this shard, and does freeze ' +
          'accept a higher one? Has install kept the data, and can a late drop have removed it?',
      },
    ],
  },
  'same-for-everybody': {
    title: 'The placement depends on the order in which the groups are listed',
    harm: 'progress',
  },
  'shard-is-served': {
    title: 'A group refuses a command for a shard that it serves',
    harm: 'progress',
    hint: 'Does startGroup give each shard of this group everything that handleCommand checks? ' +
      'Does handleCommand refuse only if this particular shard is not here or frozen?',
    cases: [
      {form: /^after a late request$/, hint: NUMBERS},
      {
        form: /^has come$/,
        hint: 'Does install accept this number, given the one that startGroup has stored? Does ' +
          'it store everything that handleCommand checks?',
      },
    ],
  },
  'spread-evenly': {
    title: 'The placement spreads shards unevenly over the groups',
    harm: 'nothing',
  },
  'tells-the-outcome': {
    title: 'A client reports an outcome that no group gave for its operation',
    harm: 'data', isDamage: true,
    why: {
      source: 'labs/11-shards/README.md, step 5',
      text: 'The caller relies on the outcome. Only the group that performed the operation knows ' +
        'it.',
    },
    cases: [
      {
        form: /^not done$/,
        hint: 'Can perform resolve after a refusal or a timeout, or after many of them?',
      },
      {
        form: /^old serial$/,
        hint: 'Does each operation get a higher serial than the one before, and does the client ' +
          'remember it? Is the clientId side.id?',
      },
      {
        form: /^other$/,
        hint: 'Does perform() return the group\'s outcome unchanged, even if it is null, false, ' +
          '0 or ""? Does it keep asking until it has one?',
      },
    ],
  },
} satisfies RuleRows;
