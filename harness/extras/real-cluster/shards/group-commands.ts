/**
 * Commands that only groups have: movers and clients of lab 11 ask with them.
 *
 * Read next: group-links.ts, which sends them.
 */
import {RefusedRequest} from '../redis/command';
import type {Asked, Command, CommandCall} from '../redis/command';
import type {Reply} from '../redis/resp-replies';
import type {GroupFrontEnd} from './group-front-end';
import {questionIn} from './group-questions';

/** Tells who serves what, in JSON. */
export const DESCRIBE_GROUPS = 'DESCRIBEGROUPS';
/** Asks a group, and is answered in JSON. */
export const ASK_GROUP = 'ASKGROUP';

export function groupCommands(frontEnd: GroupFrontEnd): readonly Command[] {
  return [
    {
      name: DESCRIBE_GROUPS.toLowerCase(), arity: 1, kind: 'local',
      summary: 'The groups, their servers and their shards, in JSON.',
      run: () => inBytes(JSON.stringify(frontEnd.describe())),
    },
    {
      name: ASK_GROUP.toLowerCase(), arity: 2, kind: 'writes',
      summary: 'A question of a mover or of a client of lab 11, in JSON.',
      run: async ({words: [text = '']}: CommandCall): Promise<Reply> => {
        const question = questionIn(fromBytes(text));
        if (['Read', 'Write'].includes(question.type) && !frontEnd.hasRegister) {
          throw new RefusedRequest('ERR the first group has the configurations');
        }
        return textOf(await frontEnd.askGroup(question), frontEnd);
      },
    },
  ];
}

function textOf(asked: Asked, {addresses}: GroupFrontEnd): string {
  switch (asked.kind) {
    case 'done': return inBytes(asked.outcome as string);
    case 'moved': {
      const {host, port} = addresses[asked.leader]!;
      throw new RefusedRequest(`MOVED 0 ${host}:${port}`);
    }
    case 'unknown':
      throw new RefusedRequest('UNCERTAIN no answer from the group: it may be done, or not');
    default:
      throw new RefusedRequest('CLUSTERDOWN no leader is known; try again in a moment');
  }
}

/** Characters of requests and replies are bytes: this is the text in UTF-8. */
export function inBytes(text: string): string {
  return Buffer.from(text).toString('latin1');
}

export function fromBytes(bytes: string): string {
  return Buffer.from(bytes, 'latin1').toString();
}
