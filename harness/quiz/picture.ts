/**
 * All that a person needs to answer a question, as text.
 *
 * Read next: question-text.ts; grade/questions/sheet.ts.
 */
import {serverTable} from '../report/server-table';
import type {Shown} from './question';

/** Columns: as wide as a side of paper. */
export const WIDTH = 95;

export function pictureOf(shown: Shown): string {
  if ('picture' in shown) return shown.picture.join('\n');
  const {servers, mail} = shown.moment;
  const notes = servers.flatMap(({row: {id}, bookkeeping = {}}) => {
    const told = Object.entries(bookkeeping).map(([name, value]) => `${name} ${value}`);
    return told.length === 0 ? [] : [`${id}: ${told.join(' · ')}`];
  });
  const underWay = mail.filter(({fate}) => fate === 'under way')
    .map(({from, to, text}) => `  ${from} → ${to}  ${text}`);
  return [
    ...serverTable(servers.map(({row}) => row), WIDTH), ...notes,
    ...shown.needsMail === true ? ['Under way:', ...underWay] : [],
  ].join('\n');
}
