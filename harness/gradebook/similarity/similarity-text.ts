/**
 * The list of similar submissions as a person reads it, and as CSV.
 *
 * Promises: it says first that it is no verdict. Names come from students: they are made harmless
 * for a terminal and for a spreadsheet.
 * Read next: commands/grade/similarity.ts.
 */
import {NO_VERDICT, pairsCsv, REGIONS_MAX, sharePercent} from '../reports/similar-pairs';
import {alignColumns, counted} from '../../world/text-layout';
import {oneLine} from '../model/plain-text';
import type {Lines} from './regions';
import type {SimilarityReport, SimilarPair} from './report';

export function similarityLines(report: SimilarityReport): readonly string[] {
  const {compared, notCompared, pairs, files} = report;
  return [
    `Compared: ${counted(compared.class, 'submission')}, ${compared.past} of former classes` +
      `${compared.reference > 0 ? ', and the reference' : ''}. ` +
      'The skeleton, the given code and what many share are left out.',
    NO_VERDICT,
    ...notCompared.map(({name, why}) => `Not compared: ${oneLine(name)}: ${oneLine(why)}`),
    '',
    ...pairs.length === 0 ? ['No two of them share code that is worth a look.']
      : ['Submissions, the most alike first:', ...pairs.flatMap(told)],
    ...files.length === 0 ? []
      : ['', 'Single files of other pairs:', ...files.flatMap(told)],
  ];
}

export function similarityCsv({pairs, files}: SimilarityReport): string {
  return pairsCsv([...pairs, ...files]);
}

function told(pair: SimilarPair, n: number): readonly string[] {
  const {one, other, shareOfOne, shareOfOther, shared, files, regions} = pair;
  const [nameOfOne, nameOfOther] = [oneLine(one.name), oneLine(other.name)];
  const what = files === undefined ? '' : ` in ${oneLine(files[0])} and ${oneLine(files[1])}`;
  const more = regions.length - REGIONS_MAX;
  return [
    `${String(n + 1).padStart(4)}. ${nameOfOne} and ${nameOfOther}${what}`,
    `      ${sharePercent(shareOfOne)} % of the first, ` +
      `${sharePercent(shareOfOther)} % of the second, ` + counted(shared, 'shared fingerprint'),
    ...alignColumns(regions.slice(0, REGIONS_MAX).map(region => [
      '     ', `${nameOfOne}/${placeOf(region.one)}`, `${nameOfOther}/${placeOf(region.other)}`,
      counted(region.tokens, 'token'),
    ])),
    ...more > 0 ? [`      and ${counted(more, 'shorter place')}`] : [],
  ];
}

function placeOf({file, from, to}: Lines): string {
  return `${oneLine(file)}:${from}–${to}`;
}
