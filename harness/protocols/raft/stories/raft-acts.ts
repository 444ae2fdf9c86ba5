/**
 * Acts that only stories of Raft have, and their lines: elections, appointments, commands.
 *
 * Read next: own-acts.ts, which performs them.
 */
import type {OwnAct, OwnLines} from '../../../scenario/stories/story';

export type RaftAct =
  | {readonly kind: 'stand'; readonly server: string}
  /** Labs 3 and 4, where nobody is elected. */
  | {readonly kind: 'appoint'; readonly server: string; readonly term: number}
  /** Lab 4: the same of a server that could have been elected, and these voters know of it. */
  | {
    readonly kind: 'win'; readonly server: string; readonly term: number;
    readonly votes: readonly string[];
  }
  | {readonly kind: 'replicate'; readonly server: string}
  | {readonly kind: 'submit'; readonly server: string; readonly command: string};

interface RaftForm {
  readonly pattern: RegExp;
  read(words: readonly string[]): RaftAct;
}

const FORMS: readonly RaftForm[] = [
  {
    pattern: /^(S\d+) stands for election$/,
    read: ([server = '']) => ({kind: 'stand', server}),
  },
  {
    pattern: /^appoint (S\d+) leader of term (\d+)$/,
    read: ([server = '', term]) => ({kind: 'appoint', server, term: Number(term)}),
  },
  {
    // A server that is alone needs the vote of nobody else.
    pattern: /^(S\d+) wins term (\d+) with the votes? of ?((?:S\d+(?:,? S\d+)*)?)$/,
    read: ([server = '', term, votes = '']) =>
      ({kind: 'win', server, term: Number(term), votes: votes.match(/S\d+/g) ?? []}),
  },
  {
    pattern: /^(S\d+) sends AppendEntries$/,
    read: ([server = '']) => ({kind: 'replicate', server}),
  },
  {
    pattern: /^submit (\S.*) to (S\d+)$/,
    read: ([command = '', server = '']) => ({kind: 'submit', server, command}),
  },
];

export const raftLines: OwnLines = {
  read: line => {
    const act = raftActIn(line);
    return act && storyActOf(act);
  },
  examples: ['S1 stands for election', 'S1 sends AppendEntries', 'submit c1 to S1'],
};

/** The act as a story has it. */
export function storyActOf(act: RaftAct): OwnAct {
  return {
    kind: 'own', server: act.server, line: lineOf(act),
    ...act.kind === 'win' ? {others: act.votes} : {},
  };
}

/** Undefined if no act of Raft has this line. */
export function raftActIn(line: string): RaftAct | undefined {
  for (const {pattern, read} of FORMS) {
    const found = pattern.exec(line);
    if (found !== null) return read(found.slice(1));
  }
  return undefined;
}

function lineOf(act: RaftAct): string {
  switch (act.kind) {
    case 'stand': return `${act.server} stands for election`;
    case 'appoint': return `appoint ${act.server} leader of term ${act.term}`;
    case 'win': {
      const votes = act.votes.length === 1 ? 'vote' : 'votes';
      return `${act.server} wins term ${act.term} with the ${votes} of ${act.votes.join(' ')}`;
    }
    case 'replicate': return `${act.server} sends AppendEntries`;
    case 'submit': return `submit ${act.command} to ${act.server}`;
  }
}
