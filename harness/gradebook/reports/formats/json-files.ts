/**
 * One JSON file a submission: the whole grade, as grade/reports/formats/result.schema.json
 * describes it.
 *
 * Promises: what is parsed back equals the grade, except for what only pages show; the file
 * holds no control character and no lone surrogate as such, only their escapes.
 * Read next: grade/reports/formats/result.schema.json.
 */
import type {Grade} from '../../../grade/model/grade';
import {fileNames} from '../../model/plain-text';
import {makerInTurn, wholeOf} from './report-maker';

export const jsonFiles = makerInTurn('json', function* write(grades, context) {
  const names = fileNames(grades.map(({submission}) => submission));
  for (const grade of grades) {
    const make = (): string => resultJson(wholeOf(grade, context));
    yield [`${names.get(grade.submission)}.json`, {inputs: [grade, grade.policy], make}];
  }
});

/** Fields that only feedback needs are left out, because earlier schemas refuse them. */
export function resultJson(whole: Grade): string {
  const {
    typeErrorQuote: _quote, accounts: _accounts, timeZone: _timeZone, isAnonymous: _isAnonymous,
    isUnlisted: _isUnlisted, notOverdue: _notOverdue, cells: _cells, ...grade
  } = whole;
  const labs = grade.labs.map(({brokenEarlier: _broken, earlierStage: _earlier, ...lab}) => ({
    ...lab,
    scenarios: lab.scenarios.map(({
      card: _card, recording: _recording, isRuleOnly: _isRuleOnly, isLucky: _isLucky,
      isMasked: _isMasked, isOfLoading: _isOfLoading, ...test
    }) => test),
    fixFirst: lab.fixFirst && {...lab.fixFirst, quote: undefined},
  }));
  const late = grade.late.map(({pointsOwed: _owed, ...lateness}) => lateness);
  return jsonOf({...grade, labs, late});
}

const UNSEEN = /[\x7f-\x9f\u2028\u2029\u202a-\u202e\u2066-\u2069]/g;

/** Control characters are escaped beyond what JSON asks for, so that a terminal may show a file. */
export function jsonOf(value: Grade | object): string {
  const escaped = JSON.stringify(value, null, 2).replace(UNSEEN,
    character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return `${escaped}\n`;
}
