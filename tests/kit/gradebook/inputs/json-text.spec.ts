/** JSON as people and their editors save it, and where a mistake in it is. */
import {expect} from 'chai';
import {readJson} from '../../../../harness/gradebook/inputs/json-text';

const CLEAN = '{\r\n  "students": {"Zoë": {"excused": [3, 5]}},\r\n  "url": "http://x/,]"\r\n}\r\n';
const VALUE = {students: {Zoë: {excused: [3, 5]}}, url: 'http://x/,]'};

const SAVED: Readonly<Record<string, Buffer>> = {
  'UTF-8': Buffer.from(CLEAN),
  'UTF-8 with a mark': Buffer.from(`\ufeff${CLEAN}`),
  'Windows-1252': Buffer.from(CLEAN, 'latin1'),
  'UTF-16': Buffer.from(`\ufeff${CLEAN}`, 'utf16le'),
  'UTF-16 in the other order of bytes': Buffer.from(`\ufeff${CLEAN}`, 'utf16le').swap16(),
};

const MISTAKES: readonly (readonly [string, string])[] = [
  ['{"a": 1\n "b": 2}', 'line 2: a comma or } must come here (at "b": 2})'],
  ['{\n\n"a" 1}', 'line 3: a colon must follow a field\'s name (at 1})'],
  ['{\n"a": \'x\'}', 'line 2: JSON has double quotes, not single ones (at \'x\'})'],
  ['{\na: 1}', 'line 2: a field\'s name must come here, in double quotes (at a: 1})'],
  ['{"a": [1,\n2', 'line 2: the file ends before its JSON is complete'],
  ['{"file":\n"C:\\data"}', 'line 2: JSON has no such escape, and a backslash is written as \\\\'],
  ['{"a": "x,\r\n"b": 1}', 'line 1: a string needs its closing quote'],
  ['{"a": 01}', 'line 1: a number looks like 7, -7 or 0.5, and a string needs double quotes'],
  ['{}\n}', 'line 2: all brackets are closed already (at })'],
  ['{"a": [],\n "b": {"c": 3},\n}', 'line 2: no comma may follow the last item'],
  ['[1, ]', 'line 1: no comma may follow the last item'],
  ['"labs": {}', 'line 1: put { and } around the whole text'],
  ['{"a": “x”}', 'line 1: use "straight double quotes" (at “x”})'],
  ['{"a":\u00a01}', 'line 1: replace the special space with a plain one (before 1})'],
  ['', 'line 1: the file ends before its JSON is complete'],
];

describe('JSON of a person', () => {
  it('names the cause if it is UTF-16 without a mark', () => {
    expect(() => readJson(Buffer.from(CLEAN, 'utf16le'))).to.throw('without a byte order mark');
  });

  for (const [how, bytes] of Object.entries(SAVED)) {
    it(`is the same with ${how}`, () => {
      expect(readJson(bytes)).to.deep.equal(VALUE);
    });
  }

  for (const [text, says] of MISTAKES) {
    it(`names the line of a mistake: ${JSON.stringify(text)}`, () => {
      expect(() => readJson(Buffer.from(text))).to.throw(says);
    });
  }
});
