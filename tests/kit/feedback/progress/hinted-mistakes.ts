/**
 * The mistakes that the folded hints of labs 0, 8, 9 and 10 describe, as edits of the reference.
 *
 * Read next: hinted-mistakes.long.spec.ts.
 */
type Edit = readonly [find: string, replace: string];

export interface HintedMistake {
  /** A part of the hint's summary on the lab's page. */
  readonly hint: string;
  readonly edits: readonly Edit[];
  /** A direct test of the hint's step fails first, and this is the function that it tests. */
  readonly blames?: string;
}

const TEXT_OF_STATE = 'const text = textOf(state);';
const RECORDS = 'underWay: Object.fromEntries(linksFrom.map(link => [link, []])),';
const REFUSES = "  if (ballot < state.promised) return {type: 'Refused', ballot, " +
  'promised: state.promised};\n';
const NEW_BALLOT = '{ballot, promises: {}, value: null, accepts: {}}';
const GIVES_UP = '    workers[worker] = {...task, isOverdue: true};\n';
const END_OF_TASK = '    endPhase(coordinator, kind);\n  }\n  handOut(coordinator);';

/** The keys are files of the reference. */
export const HINTED_MISTAKES: Readonly<Record<string, readonly HintedMistake[]>> = {
  'states/explore.ts': [
    {hint: 'reachableStates never end', edits: [[TEXT_OF_STATE, 'const text = state as string;']]},
    {
      hint: 'more than 8 states',
      edits: [['fields.sort().join()', 'fields.join()']],
    },
    {
      hint: 'lookalikes and the oddities',
      edits: [['return JSON.stringify(state);', 'return String(state);']],
    },
    {
      hint: 'longer than the shortest', blames: 'shortestPath',
      edits: [
        ['for (const former of states) {', 'const waiting = [first];\n' +
          '  for (let former = waiting.pop(); former; former = waiting.pop()) {'],
        ['states.push(next);', 'states.push(next);\n        waiting.push(next);'],
      ],
    },
    {
      hint: 'no path leads to a state', blames: 'pathToTrap',
      edits: [['for (const one of saved) for', 'for (const one of [...saved]) for']],
    },
  ],
  'global-snapshots/snapshots.ts': [
    {
      hint: 'snapshot never finish', blames: 'receiveMarker',
      edits: [['[snapshot] ?? record(server, snapshot);',
        '[snapshot];\n  if (!recording) return void record(server, snapshot);']],
    },
    {
      hint: 'snapshot never finish', blames: 'startSnapshot',
      edits: [['open: linksFrom,', 'open: linksTo,']],
    },
    {
      hint: 'more tokens than exist', blames: 'receiveToken',
      edits: [['server.finish(snapshot, {tokens, underWay});',
        'server.finish(snapshot, {tokens: Math.max(tokens, server.tokens), underWay});']],
    },
    {
      hint: 'more tokens than exist', blames: 'receiveToken',
      edits: [['if (open.includes(from)) underWay', 'underWay']],
    },
    {
      hint: 'more tokens than exist', blames: 'startSnapshot',
      edits: [[RECORDS, 'underWay: (list => Object.fromEntries(linksFrom.map(link => ' +
        '[link, list])))([] as number[]),']],
    },
    {
      hint: 'but not with two', blames: 'receiveToken',
      edits: [[RECORDS, 'underWay: Object.values(recordings)[0]?.underWay ?? ' +
        'Object.fromEntries(linksFrom.map(link => [link, []])),']],
    },
  ],
  'paxos/paxos.ts': [
    {
      hint: 'what does an acceptor promise', blames: 'handlePrepare',
      edits: [[`${REFUSES}  promise(server, ballot);\n`, REFUSES]],
    },
    {
      hint: 'when must an acceptor refuse', blames: 'handleAccept',
      edits: [[`${REFUSES}  if (state.accepted`, '  if (state.accepted']],
    },
    ...['promises: {}, ', 'value: null, ', ', accepts: {}'].map((field): HintedMistake => ({
      hint: 'which number comes next', blames: 'startBallot',
      edits: [[NEW_BALLOT, NEW_BALLOT.replace(field, '')]],
    })),
    {
      hint: 'which value may this ballot have',
      edits: [['< (b?.ballot ?? 0) ? b : a', '> (b?.ballot ?? 0) ? b : a']],
    },
    {
      hint: 'when is a value chosen', blames: 'receiveAccepted',
      edits: [['accepts[from] = true', 'accepts[Object.keys(state.accepts).length] = true']],
    },
    {
      hint: 'what is a refusal good for', blames: 'receiveRefused',
      edits: [['Math.max(server.state.refusedFor, promised)', 'promised']],
    },
    {
      hint: 'only if a message is late',
      edits: [['ballot !== state.ballot || state.value !== null', 'state.value !== null']],
    },
    {
      hint: 'on most seeds, but not on all', blames: 'retryAfterMs',
      edits: [['Math.min(60_000,', 'Math.min(2_000,']],
    },
  ],
  'mapreduce/worker.ts': [
    {
      hint: 'only for one text', blames: 'runReduce',
      edits: [['.get(key);', '.get(key) ?? ({} as Record<string, string[]>)[key];']],
    },
  ],
  'mapreduce/coordinator.ts': [
    {
      hint: 'job never finish', blames: 'taskDone',
      edits: [
        [END_OF_TASK, END_OF_TASK.replace('handOut(coordinator)', 'handOut(coordinator, worker)')],
        ['handOut(coordinator: Coordinator)', 'handOut(coordinator: Coordinator, only?: string)'],
        ['of Object.keys(workers)) {', 'of only ? [only] : Object.keys(workers)) {'],
      ],
    },
    {hint: 'twice after ten seconds', blames: 'onTick', edits: [[GIVES_UP, '']]},
    {
      hint: 'two tasks at once', blames: 'taskDone',
      edits: [['had?.kind === kind && had.number', 'had?.number']],
    },
    {
      hint: 'never get work again', blames: 'taskDone',
      edits: [[GIVES_UP, '    delete workers[worker];\n']],
    },
    {
      hint: 'never get work again', blames: 'taskDone',
      edits: [[END_OF_TASK, '    endPhase(coordinator, kind);\n    handOut(coordinator);\n  }']],
    },
  ],
};
