/** The lines and mistakes that the runs of the broken rules share. */
import type {RunFigure} from '../../figure';
import {exchanges} from '../../story-lines';

export function edit(file: string, find: string, replace: string): Required<RunFigure>['mistake'] {
  return {file, edits: [{find, replace}]};
}

/** The leader sends to these followers until they answer. The others get nothing. */
export function sends(leader: string, followers: string): string {
  return `${leader} sends AppendEntries\n${exchanges(leader, followers)}\nlose all messages`;
}

/** This opens a story of lab 4, in which leaders are appointed and send only when told to. */
export const APPOINTED = `lab 4, 3 servers
  # Three servers start with empty logs.
  appoint S1 leader of term 1
  submit tea=3 to S1
  ${sends('S1', 'S2 S3')}
  # S1 leads term 1. Every server has tea=3.`;

/** This is the first step of a story of lab 6 or 7, in which the servers have timers. */
export const ELECTED = `# Three servers start with empty logs.
  S1's timer fires
  ${exchanges('S1', 'S2 S3')}
  # S1 wins term 1.`;
