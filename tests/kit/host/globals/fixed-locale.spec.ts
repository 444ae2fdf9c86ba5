/** A box's strings, numbers and dates are the same in every language and time zone. */
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import {root} from '../../../../harness/host/register.js';

const EXPRESSIONS = [
  '"ä".localeCompare("z")', '"ä".localeCompare("z", "sv")', '"ı".localeCompare("i")',
  '"a10".localeCompare("a9", undefined, {numeric: true})',
  '"i".toLocaleUpperCase()', '"I".toLocaleLowerCase()', '1234.5.toLocaleString()',
  '1234n.toLocaleString()', '[1234.5, new Date(0)].toLocaleString()',
  'Float64Array.of(1234.5).toLocaleString()', 'new Date(0).toLocaleDateString()',
  'new Date(0).toLocaleTimeString([], {hour: "2-digit"})',
  'new Date(0).toLocaleString("de", {timeZone: "Asia/Tokyo"})',
  '`${new Date(0)}`', 'new Date(0).toDateString()', 'new Date(0).toTimeString()',
  'String(new Date(NaN))', 'String(new Date(-1e14))', 'Date().slice(25)',
  'new Date(0).getTimezoneOffset()', 'new Date(0).getHours()', 'new Date(0).getDay()',
  'new Date(0).setHours(5, 6)', 'new Date(2026, 0, 5, 10)', 'new Date(new Date(7))',
  'structuredClone(new Date(0)).getDate()',
  ...[
    '2026-01-05', '2026-03-08T02:30', '2026-01-05 10:00', '2026-01-05T10:00:00.000Z',
    '2026-01-05T10:00+02:00', 'Jan 5 2026', '1/5/2026, 3:00:00 PM', 'Jan 5 2026 10:00 EST',
    'Mon Jan 05 2026 10:00:00 GMT+0100 (CET)', 'never',
  ].map(text => `[Date.parse("${text}"), new Date("${text}")]`),
];
const PRINT = `console.log(JSON.stringify([${EXPRESSIONS.join()}]));`;
/** A browser keeps its time zone, so this has no host that would set one. */
const ENTER_BOX = `
  require('./harness/host/register.js');
  const {PARAMETERS, environmentOf} = require('./harness/host/globals/environment');
  const values = environmentOf({clock: {nowMs: 0}, dateAtZeroMs: 0});
  const Date = values[PARAMETERS.indexOf('Date')];
  const structuredClone = values[PARAMETERS.indexOf('structuredClone')];`;

function evaluate(code: string, language: string, timeZone: string) {
  const env = {...process.env, LC_ALL: `${language}.UTF-8`, TZ: timeZone};
  const printed = execFileSync(process.execPath, ['-e', `{${code}}`], {cwd: root, env});
  const values = JSON.parse(String(printed)) as unknown[];
  return Object.fromEntries(EXPRESSIONS.map((expression, n) => [expression, values[n]]));
}

describe('the language and time zone of a box', () => {
  before(function skipOnWindows() {
    // Node.js takes its language from the system's settings there.
    if (process.platform === 'win32') this.skip();
  });

  for (const [language, zone] of [['sv_SE', 'America/New_York'], ['tr_TR', 'Asia/Kolkata']]) {
    it(`are American English and UTC on a machine with ${language} and ${zone}`, () => {
      const expected = evaluate(PRINT, 'en_US', 'UTC');

      expect(evaluate(PRINT, language!, 'UTC')).not.to.deep.equal(expected);
      expect(evaluate(ENTER_BOX + PRINT, language!, zone!)).to.deep.equal(expected);
    });
  }
});
