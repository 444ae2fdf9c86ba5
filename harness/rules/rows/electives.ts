/**
 * The rules that labs 0 and 8 to 12 check, lab by lab.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import type {RuleRows} from '../row';

const SESSIONS = 'Does handleCommand check the session of every write, for earlier serials too, ' +
  'even if the stored outcome is null, false or 0? Do the sessions move with their shard?';
const NUMBERS = 'Do freeze and install both store the configuration number of the shard, and ' +
  'does it stay after a drop? Do freeze, install and drop all compare it?';

export const ELECTIVE_RULES = {
  'all-deadlocks': {harm: 'progress'},
  'all-reachable-states': {harm: 'progress'},
  'colours-change-with-ticks': {harm: 'progress'},
  'colours-last-as-long-as-agreed': {harm: 'progress'},
  'crossing-begins-with-green': {harm: 'progress'},
  'crossing-comes-round': {harm: 'progress'},
  'crossing-has-few-states': {harm: 'progress'},
  'deadlocks-are-final': {harm: 'progress'},
  'each-state-once': {harm: 'nothing'},
  'explores-any-model': {harm: 'progress'},
  'exploring-throws-nothing': {harm: 'progress'},
  'green-yellow-red': {harm: 'progress'},
  'nearest-states-first': {harm: 'nothing'},
  'next-state-is-a-function': {harm: 'progress'},
  'no-question-twice': {harm: 'nothing'},
  'no-way-where-none-is': {harm: 'progress'},
  'one-road-has-red': {harm: 'data'},
  'only-reachable-states': {harm: 'progress'},
  'shortest-way': {harm: 'nothing'},
  'somebody-may-go': {harm: 'progress'},
  'states-are-a-list': {harm: 'progress'},
  'states-are-json': {harm: 'progress'},
  'states-begin-with-the-first': {harm: 'nothing'},
  'states-have-two-colours': {harm: 'progress'},
  'way-is-a-list-of-events': {harm: 'progress'},
  'way-is-found': {harm: 'progress'},
  'way-leads-into-a-trap': {harm: 'progress'},
  'way-leads-to-the-goal': {harm: 'progress'},
  'marker-comes-first': {harm: 'data'},
  'marker-of-a-known-snapshot': {harm: 'progress'},
  'no-token-is-lost': {harm: 'data', isDamage: true},
  'one-marker-on-a-link': {harm: 'nothing'},
  'one-part-of-a-server': {harm: 'progress'},
  'part-has-its-tokens-at-the-cut': {harm: 'data'},
  'part-has-what-was-under-way': {harm: 'data'},
  'part-of-a-known-snapshot': {harm: 'data'},
  'part-waits-for-all-markers': {harm: 'data'},
  'snapshot-comes-to-an-end': {harm: 'progress'},
  'acceptor-answers': {harm: 'progress'},
  'asks-after-promises-of-a-majority': {harm: 'data'},
  'asks-for-the-right-value': {harm: 'progress'},
  'ballots-come-to-a-value': {harm: 'progress'},
  'keeps-its-promise': {harm: 'data'},
  'learns-by-majority': {
    harm: 'data',
    cases: [{form: /^never$/, harm: 'progress', when: 'a chosen value is not announced'}],
  },
  'learns-no-value-too-early': {harm: 'data'},
  'learns-what-is-chosen': {harm: 'data'},
  'new-ballot-number': {harm: 'data'},
  'one-value-in-a-ballot': {harm: 'data'},
  'one-value-is-chosen': {harm: 'data', isDamage: true},
  'one-value-is-learned': {harm: 'data', isDamage: true},
  'own-ballot-numbers': {harm: 'data'},
  'same-value-is-learned': {harm: 'data', isDamage: true},
  'starts-later-ballots': {harm: 'progress'},
  'takes-over-accepted-values': {harm: 'data'},
  'tells-what-it-accepted': {harm: 'data'},
  'value-was-proposed': {harm: 'data'},
  'each-split-counts-once': {harm: 'data'},
  'job-comes-to-an-end': {harm: 'progress'},
  'keys-are-spread': {harm: 'nothing'},
  'no-task-done-twice': {harm: 'nothing'},
  'nobody-is-idle': {harm: 'progress'},
  'one-task-at-a-time': {harm: 'nothing'},
  'partition-is-a-number': {harm: 'data'},
  'reduce-after-all-maps': {harm: 'data'},
  'result-of-one-program': {harm: 'data', isDamage: true},
  'time-to-answer': {harm: 'nothing'},
  'workers-agree-on-partitions': {harm: 'data'},
  'arrives-before-current': {
    harm: 'progress',
    hint: 'Does changeTo await every move before it writes the register? Does moveShard also ' +
      'install a shard that has no keys?',
  },
  'asks-now-and-then': {
    harm: 'nothing',
    hint: 'Does that loop pause with wait() before it tries again, and await that?',
  },
  'begun-is-finished': {
    harm: 'data',
    hint: 'If the register already names a next configuration, does changeTo finish that one ' +
      'before it starts its own?',
  },
  'command-done-once': {harm: 'data', isDamage: true, hint: SESSIONS},
  'done-when-current': {
    harm: 'progress',
    hint: 'Can changeTo resolve although its write was refused, or after a timeout? Does it read ' +
      'the register again to make sure?',
  },
  'drop-after-arrival': {
    harm: 'data',
    hint: 'Does moveShard await the install before it asks for the drop?',
  },
  'each-shard-has-a-group': {harm: 'progress'},
  'few-moves': {harm: 'nothing'},
  'finds-what-was-done': {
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
    harm: 'nothing',
    why: {
      source: 'labs/11-shards/README.md, "Rules"',
      text: 'Otherwise a group\'s memory grows with every move.',
    },
    hint: 'Does drop delete the shard\'s values and sessions? Does it get that far: if it first ' +
      'compares a number or a flag, has freeze stored what it expects?',
  },
  'gives-back-its-own': {
    harm: 'data',
    hint: 'Does release check whose id is in the register before every attempt to write, and ' +
      'name the version that it has just read?',
  },
  'hands-on-what-it-got': {
    harm: 'data',
    hint: 'What does moveShard do if freeze returns nothing, because another mover has already ' +
      'moved the shard? Does it pass on everything else unchanged?',
  },
  'late-movers-get-nothing': {
    harm: 'progress', hint: NUMBERS,
    cases: [
      {
        form: /^dropped$/, harm: 'nothing',
        when: 'the group hands over a copy that it should have dropped',
      },
    ],
  },
  'mover-makes-progress': {harm: 'progress'},
  'next-before-current': {
    harm: 'data',
    hint: 'Does changeTo first store the configuration as the next one, and make it the current ' +
      'one only in a second write?',
  },
  'next-before-moves': {
    harm: 'progress',
    hint: 'Does changeTo write the next configuration to the register, and check that the write ' +
      'succeeded, before it moves any shard? Does it use the number of the `next` that it has ' +
      'read, which may differ from `wanted`?',
  },
  'nobody-keeps-what-left': {
    harm: 'nothing',
    hint: 'Does moveShard call mover.drop() for the old group, and await that?',
  },
  'numbers-go-up-by-one': {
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
    harm: 'data', isDamage: true,
    hint: 'Does handleCommand refuse every command, including a get, for a shard that is frozen ' +
      'or not here? Can a late install bring back a shard that has left?',
  },
  'one-holder-at-a-time': {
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
    harm: 'data', isDamage: true,
    hint: 'Does perform() choose one serial per operation, and send that session with every ' +
      'write and every retry?',
  },
  'repeat-changes-nothing': {harm: 'data', hint: SESSIONS},
  'right-group-is-asked': {
    harm: 'progress',
    hint: 'Does changeTo skip the shards whose group does not change? Does moveShard freeze and ' +
      'drop at the old group, and install at the new one?',
  },
  'same-answer-to-each-mover': {
    harm: 'data',
    hint: 'Does a second freeze with the same number return the same data as the first? Can a ' +
      'late drop remove a shard that has come back?',
    cases: [
      {
        form: /^first$/,
        hint: 'Which number has startGroup or install stored for this shard, and does freeze ' +
          'accept a higher one? Has install kept the data, and can a late drop have removed it?',
      },
    ],
  },
  'same-for-everybody': {harm: 'progress'},
  'shard-is-served': {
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
  'spread-evenly': {harm: 'nothing'},
  'tells-the-outcome': {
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
  'all-apply-the-same': {harm: 'data', isDamage: true},
  'applied-indexes-rise': {harm: 'data'},
  'applies-nothing-of-a-later-term': {harm: 'data'},
  'applies-what-a-majority-synced': {harm: 'data'},
  'applies-what-reached-a-majority': {harm: 'data'},
  'applies-where-it-was-promised': {harm: 'data'},
  'beaten-candidate-follows': {harm: 'nothing'},
  'deserved-votes-elect': {harm: 'nothing'},
  'former-leader-times-out': {harm: 'nothing'},
  'former-leader-waits': {harm: 'nothing'},
  'heard-leader-stays': {harm: 'progress'},
  'keeps-the-contract-of-lab-12': {harm: 'progress'},
  'leader-gives-out-new-indexes': {harm: 'data'},
  'leader-has-a-majority-in-its-term': {harm: 'data'},
  'leader-has-what-was-applied': {harm: 'data', isDamage: true},
  'leader-sends-to-everybody': {harm: 'nothing'},
  'meets-the-target': {harm: 'nothing'},
  'old-elections-end': {harm: 'progress'},
  'old-leaders-unseat-nobody': {harm: 'nothing'},
  'only-a-leader-starts': {harm: 'data'},
  'program-repeats': {harm: 'progress'},
  'program-speaks-the-protocol': {harm: 'progress'},
  'random-timeouts-in-range': {harm: 'nothing'},
  'reported-term-only-grows': {harm: 'data'},
  'restores-nothing-older': {harm: 'data'},
  'restores-what-was-handed-over': {harm: 'data'},
  'snapshot-frees-the-disk': {harm: 'progress'},
  'takes-up-a-later-term': {harm: 'nothing'},
  'term-survives-a-crash': {harm: 'data'},
  'waits-a-whole-timeout': {harm: 'nothing'},
} satisfies RuleRows;
