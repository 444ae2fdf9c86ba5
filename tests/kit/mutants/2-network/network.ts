/** Mistakes in network.ts, except those in functions with a file of their own. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'network.ts', {
  // endpoints
  'a-cut-marks-what-is-on-its-way': {
    mistake: 'a cut also stops what is due after it was healed',
    harms: 'progress',
    edits: [
      ['  private readonly endpoints', `
  private cuts = 0;
  private readonly endpoints`],
      ['    const unreached =', `
    this.cuts++;
    const unreached =`],
      ['      this.options.schedule(this.drawDelayMs(), () => this.deliver(packet));', `
      const {cuts} = this;
      this.options.schedule(this.drawDelayMs(), () => {
        if (cuts === this.cuts) this.deliver(packet);
      });`],
    ],
    caughtBy: ['cut-when-6'],
    says: /S2 received nothing/,
  },
  'endpoints-of-the-module': {
    mistake: 'keeps the endpoints in a variable of the module',
    harms: 'progress',
    edits: [
      ['  private readonly endpoints = new Map<ServerId, RaftEndpoint>();',
       '  private readonly endpoints = endpointsOfAll;'],
      ['/** The links between all servers,', `
const endpointsOfAll = new Map<ServerId, RaftEndpoint>();

/** The links between all servers,`],
    ],
    caughtBy: ['two-networks'],
    says: /S2 received nothing/,
  },

  // cutFrom
  'cuts-of-the-module': {
    mistake: 'keeps the cut links in a variable of the module',
    harms: 'progress',
    edits: [
      ['  private readonly cutFrom = new Map<ServerId, Set<ServerId>>();',
       '  private readonly cutFrom = cutFromAll;'],
      ['/** The links between all servers,', `
const cutFromAll = new Map<ServerId, Set<ServerId>>();

/** The links between all servers,`],
    ],
    caughtBy: ['two-networks'],
    says: /S1 reached S1/,
  },

  // constructor
  'has-a-random-of-its-own': {
    mistake: 'draws from a random with a fixed seed of its own',
    harms: 'progress',
    edits: [
      ['  constructor(protected readonly options: NetworkOptions) {}', `
  private drawn = 1;

  constructor(protected readonly options: NetworkOptions) {
    this.options = {...options, random: () => {
      this.drawn = this.drawn * 48271 % 2147483647;
      return this.drawn / 2147483647;
    }};
  }`],
    ],
    caughtBy: ['repeatable'],
    says: /different random numbers must give a different/,
  },

  // heal
  'heal-calms-everything': {
    mistake: 'heal() switches the faults off, too',
    harms: 'progress',
    edits: [
      ['    this.cutFrom.clear();', `
    this.cutFrom.clear();
    this.lossProbability = 0;
    this.duplicationProbability = 0;
    this.delay = {delayMsMin: 0, delayMsMax: 0};`],
    ],
    caughtBy: ['heal-keeps-faults'],
    says: /S2 received "twice" from S1/,
  },
  'heal-ends-loss': {
    mistake: 'heal() sets the loss to 0',
    harms: 'progress',
    edits: [
      ['    this.cutFrom.clear();', `
    this.cutFrom.clear();
    this.lossProbability = 0;`],
    ],
    caughtBy: ['heal-keeps-faults'],
    says: /S2 received "lost" from S1, "lost" from S1/,
  },
  'heal-mends-one-side': {
    mistake: 'heal() mends the links from one server only',
    harms: 'progress',
    edits: [
      ['    this.cutFrom.clear();', '    this.cutFrom.delete(this.options.servers[0] ?? \'\');'],
    ],
    caughtBy: ['cut-off', 'cuts-add-up'],
    says: /heal\(\) must restore every link\./,
  },

  // setLoss
  'keeps-then-checks': {
    mistake: 'sets the loss first and checks it afterwards',
    harms: 'nothing',
    edits: [
      [`
    requireProbability(lossProbability, 'lossProbability');
    this.lossProbability = lossProbability;`, `
    this.lossProbability = lossProbability;
    requireProbability(lossProbability, 'lossProbability');`],
    ],
    caughtBy: ['refused-7'],
    says: /S1 reached nobody/,
  },
  'draws-loss-once': {
    mistake: 'draws once whether a link loses messages, not for each',
    harms: 'progress',
    edits: [
      ['    this.lossProbability = lossProbability;',
       '    this.lossProbability = this.happens(lossProbability) ? 1 : 0;'],
    ],
    caughtBy: ['loss-rate'],
    says: /each message needs its own random draw/,
  },

  // setDelay
  'keeps-the-delay-object': {
    mistake: 'keeps the caller\'s delay object',
    harms: 'nothing',
    edits: [['    this.delay = {...delay};', '    this.delay = delay;']],
    caughtBy: ['settings-copied'],
    says: /S2 received \d+ messages? after 0ms/,
  },

  // setDuplication
  'takes-any-duplication': {
    mistake: 'does not check the probability of duplication',
    harms: 'nothing',
    edits: [['    requireProbability(duplicationProbability, \'duplicationProbability\');\n', '']],
    caughtBy: ['refused-9'],
    says: /The call setDuplication\(-0\.1\) was accepted/,
  },
  'draws-duplication-once': {
    mistake: 'draws once whether a network duplicates, not for each message',
    harms: 'progress',
    edits: [
      ['    this.duplicationProbability = duplicationProbability;',
       '    this.duplicationProbability = this.happens(duplicationProbability) ? 1 : 0;'],
    ],
    caughtBy: ['duplication-rate'],
    says: /each message needs its own random draw/,
  },

  // setReordering
  'takes-any-reordering': {
    mistake: 'does not check the probability of reordering',
    harms: 'nothing',
    edits: [
      ['    requireProbability(reordering.reorderProbability, \'reorderProbability\');\n', ''],
    ],
    caughtBy: ['refused-13'],
    says: /an invalid server, probability or delay must cause/,
  },
  'keeps-the-reordering-object': {
    mistake: 'keeps the caller\'s reordering object',
    harms: 'nothing',
    edits: [['    this.reordering = {...reordering};', '    this.reordering = reordering;']],
    caughtBy: ['reordering-copied'],
    says: /S2 received \d+ messages? after 0ms/,
  },

  // setDebugLog
  'log-never-stops': {
    mistake: 'cannot be told to stop telling',
    harms: 'nothing',
    edits: [['    this.write = write;', '    this.write = write ?? this.write;']],
    caughtBy: ['log-replaced'],
    says: /RaftNetwork logged: delivered S1 → S2/,
  },
  'logs-pile-up': {
    mistake: 'tells all debug logs that were ever set',
    harms: 'nothing',
    edits: [
      ['    this.write = write;', `
    const before = this.write;
    this.write = write && (event => {
      before?.(event);
      write(event);
    });`],
    ],
    caughtBy: ['log-replaced'],
    says: /RaftNetwork logged: delivered S1 → S2/,
  },

  // drawDelayMs
  'holds-back-everything': {
    mistake: 'holds every message back as soon as reordering is set',
    harms: 'progress',
    edits: [
      ['    const heldBack = this.happens(this.reordering.reorderProbability);',
       '    const heldBack = this.reordering.reorderProbability > 0;'],
    ],
    caughtBy: ['reordering-rate'],
    says: /a message that is held back gets the reordering delay on top of its normal delay\./,
  },
  'holds-back-for-min': {
    mistake: 'holds messages back for the least time always',
    harms: 'nothing',
    edits: [
      ['    return heldBack ? delayMs + this.drawFrom(this.reordering) : delayMs;',
       '    return heldBack ? delayMs + this.reordering.delayMsMin : delayMs;'],
    ],
    caughtBy: ['reordering-rate'],
    says: /a message that is held back gets the reordering delay on top of its normal delay\./,
  },
  'reordering-does-nothing': {
    mistake: 'keeps what setReordering says and never looks at it',
    harms: 'progress',
    edits: [
      ['    return heldBack ? delayMs + this.drawFrom(this.reordering) : delayMs;',
       '    return heldBack ? delayMs : delayMs;'],
    ],
    caughtBy: ['exact-7', 'reordering-rate'],
    says: /S2 received \d+ messages? after 7ms|a message that is held back gets the reordering/,
  },
  'reordering-replaces-the-delay': {
    mistake: 'a message held back has no delay of its own',
    harms: 'nothing',
    edits: [
      ['    return heldBack ? delayMs + this.drawFrom(this.reordering) : delayMs;',
       '    return heldBack ? this.drawFrom(this.reordering) : delayMs;'],
    ],
    caughtBy: ['exact-7'],
    says: /S2 received \d+ messages? after 5ms/,
  },

  // drawFrom
  'delays-up-to-max': {
    mistake: 'takes delays from 0 to max, whatever min is',
    harms: 'progress',
    edits: [
      ['    return delayMsMin + Math.floor(this.options.random() * (delayMsMax - delayMsMin + 1));',
       `
    return Math.floor(this.options.random() * (delayMsMax + 1)) + Math.min(0, delayMsMin);`],
    ],
    caughtBy: ['exact-5', 'delay-range'],
    says: /S2 received \d+ messages? after 0ms|every delay from min to max, inclusive/,
  },
  'fractions-of-milliseconds': {
    mistake: 'draws fractions of milliseconds',
    harms: 'nothing',
    edits: [
      ['    return delayMsMin + Math.floor(this.options.random() * (delayMsMax - delayMsMin + 1));',
       '    return delayMsMin + this.options.random() * (delayMsMax - delayMsMin);'],
    ],
    caughtBy: ['delay-range'],
    says: /every delay from min to max, inclusive, must be equally likely\./,
  },
  'rounds-the-delay': {
    mistake: 'rounds a delay, so that min and max are half as likely',
    harms: 'nothing',
    edits: [
      ['    return delayMsMin + Math.floor(this.options.random() * (delayMsMax - delayMsMin + 1));',
       '    return delayMsMin + Math.round(this.options.random() * (delayMsMax - delayMsMin));'],
    ],
    caughtBy: ['delay-range'],
    says: /every delay from min to max, inclusive, must be equally likely\./,
  },
  'never-max': {
    mistake: 'a delay is below max, never max itself',
    harms: 'nothing',
    edits: [['(delayMsMax - delayMsMin + 1));', '(delayMsMax - delayMsMin));']],
    caughtBy: ['delay-range'],
    says: /every delay from min to max, inclusive, must be equally likely\./,
  },

  // happens
  'asks-math-random': {
    mistake: 'asks Math.random whether a message is lost',
    harms: 'progress',
    edits: [
      ['    return this.options.random() < probability;',
       '    return Math.random() < probability;'],
    ],
    caughtBy: ['repeatable'],
    says: /the same random numbers must give the same/,
  },
  'counter-in-the-class': {
    mistake: 'counts its draws in a static field, and seeds itself from there',
    harms: 'progress',
    edits: [
      ['    return this.options.random() < probability;', `
    RaftNetwork.drawn = RaftNetwork.drawn * 48271 % 2147483647;
    return RaftNetwork.drawn / 2147483647 < probability;`],
      ['  private lossProbability = 0;', `
  private static drawn = 1;
  private lossProbability = 0;`],
    ],
    caughtBy: ['repeatable'],
    says: /the same random numbers must give the same/,
  },
  'loses-at-zero': {
    mistake: 'loses a message at a loss of 0 when random draws 0',
    harms: 'progress',
    edits: [
      ['    return this.options.random() < probability;',
       '    return this.options.random() <= probability;'],
    ],
    caughtBy: ['exact-1', 'exact-3', 'exact-6'],
    says: /S2 received nothing/,
  },
  'probability-upside-down': {
    mistake: 'takes a probability for its opposite',
    harms: 'progress',
    edits: [
      ['    return this.options.random() < probability;',
       '    return this.options.random() >= probability;'],
    ],
    caughtBy: ['exact-1', 'exact-2'],
    says: /a probability of 0 or 1, or a range with one value, must always give the same result\./,
  },

  // cut
  'only-the-last-cut': {
    mistake: 'keeps one cut for each server, the last',
    harms: 'progress',
    edits: [
      ['    const unreached = this.cutFrom.get(from) ?? new Set();',
       '    const unreached = new Set<ServerId>();'],
    ],
    caughtBy: ['partition-1', 'cut-off'],
    says: /a cut link must drop all messages, and every/,
  },

  // requireProbability
  'takes-nan': {
    mistake: 'takes NaN for a probability',
    harms: 'nothing',
    edits: [
      ['  if (probability >= 0 && probability <= 1) return;',
       '  if (!(probability < 0 || probability > 1)) return;'],
    ],
    caughtBy: ['refused-8'],
    says: /The call setLoss\(NaN\) was accepted/,
  },
  'refuses-with-any-error': {
    mistake: 'refuses with an Error that is no RangeError',
    harms: 'nothing',
    edits: [
      ['  throw new RangeError(`${argument} must be from 0 to 1, but is ${String(probability)}`);',
       '  throw new Error(`${argument} must be from 0 to 1, but is ${String(probability)}`);'],
    ],
    caughtBy: ['refused-7'],
    says: /The call setLoss\(1\.5\) threw Error:/,
  },

  // requireDelays
  'takes-delays-below-zero': {
    mistake: 'takes delays below 0',
    harms: 'nothing',
    edits: [
      ['  if (!Number.isSafeInteger(delayMsMin) || delayMsMin < 0) {',
       '  if (!Number.isSafeInteger(delayMsMin)) {'],
    ],
    caughtBy: ['refused-10'],
    says: /an invalid server, probability or delay must cause/,
  },
  'takes-any-range': {
    mistake: 'takes ranges that end before they begin',
    harms: 'nothing',
    edits: [
      ['  if (!Number.isSafeInteger(delayMsMax) || delayMsMax < delayMsMin) {',
       '  if (!Number.isSafeInteger(delayMsMax)) {'],
    ],
    caughtBy: ['refused-12'],
    says: /an invalid server, probability or delay must cause/,
  },
  'takes-half-milliseconds': {
    mistake: 'takes fractional delays',
    harms: 'nothing',
    edits: [
      ['  if (!Number.isSafeInteger(delayMsMax) || delayMsMax < delayMsMin) {',
       '  if (!(delayMsMax >= delayMsMin)) {'],
    ],
    caughtBy: ['refused-11'],
    says: /an invalid server, probability or delay must cause/,
  },
  'takes-nan-for-a-delay': {
    mistake: 'takes NaN for a delay',
    harms: 'nothing',
    edits: [
      ['  if (!Number.isSafeInteger(delayMsMax) || delayMsMax < delayMsMin) {',
       '  if (delayMsMax < delayMsMin) {'],
    ],
    caughtBy: ['refused-14', 'refused-11'],
    says: /an invalid server, probability or delay must cause/,
  },
  'takes-half-a-millisecond-as-the-least': {
    mistake: 'takes a fractional delayMsMin',
    harms: 'nothing',
    edits: [['  if (!Number.isSafeInteger(delayMsMin) || delayMsMin < 0) {',
      '  if (!(delayMsMin >= 0)) {']],
    caughtBy: ['refused-15'],
    says: /an invalid server, probability or delay must cause/,
  },
});
