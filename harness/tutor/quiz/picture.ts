/**
 * All that a person needs to answer a question, as text.
 *
 * Read next: question-text.ts; gradebook/exams/sheet.ts.
 */
import type {Moment} from '../play/moment';
import {serverTable} from '../../feedback/failure/server-table';
import type {Shown, ShownServers} from './question';

/** Columns: as wide as a side of paper. */
export const WIDTH = 95;

export function pictureOf(shown: Shown): string {
  if ('picture' in shown) return shown.picture.join('\n');
  return [
    ...serverTable(shown.moment.servers.map(({row}) => row), WIDTH), ...notesBelowServers(shown),
  ].join('\n');
}

/** The lines under the table of servers. */
export function notesBelowServers({moment, needsMail}: ShownServers): readonly string[] {
  const underWay = moment.mail.filter(({fate}) => fate === 'under way')
    .map(({from, to, text}) => `  ${from} → ${to}  ${text}`);
  return [...bookkeepingNotes(moment), ...needsMail === true ? ['In flight:', ...underWay] : []];
}

/** A leader's nextIndex and matchIndex, and a candidate's votes. */
export function bookkeepingNotes({servers}: Moment): readonly string[] {
  return servers.flatMap(({row: {id}, bookkeeping = {}}) => {
    const told = Object.entries(bookkeeping).map(([name, value]) => `${name} ${value}`);
    return told.length === 0 ? [] : [`${id}: ${told.join(' · ')}`];
  });
}
