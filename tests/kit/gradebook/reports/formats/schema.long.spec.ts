/**
 * The JSON Schema of a grade: held against the TypeScript type and against edge cases.
 *
 * Read next: ../../commands/grade/samples.long.spec.ts, which holds it against grades as the engine
 * makes them.
 */
import {expect} from 'chai';
import path from 'node:path';
import {jsonFiles, jsonOf, resultJson}
  from '../../../../../harness/gradebook/reports/formats/json-files';
import {root} from '../../../../../harness/host/register.js';
import {allLabs} from '../../../../../harness/scenario/labs';
import {context, grade, HOSTILE, hostile, lab, PLAIN, REFUSED, scenario, WHOLE}
  from './example-grades';
import {problemsOf, schema, validatorFor} from './grade-schema';
import {interfacesOf} from './type-fields';
import type {Field} from './type-fields';

/** The JSON result leaves these out, so that it still fits the schemas of earlier releases. */
const ONLY_IN_FEEDBACK = [
  'quote', 'typeErrorQuote', 'card', 'recording', 'brokenEarlier', 'isRuleOnly', 'isLucky',
  'isMasked', 'isOfLoading', 'earlierStage', 'mayBeCappedLater', 'pointsOwed',
];
/** These are fields of the grade itself. The result does have a lateness's `timeZone`. */
const ONLY_ON_PAGES = ['accounts', 'cells', 'timeZone', 'isAnonymous', 'isUnlisted', 'notOverdue'];

function changed(changes: Readonly<Record<string, unknown>>): unknown {
  return {...PLAIN, ...changes};
}

describe('the schema of a grade', () => {
  const fieldsOf = interfacesOf(
    path.join(root, 'harness/grade/model/grade.ts'),
    path.join(root, 'harness/grade/model/extras.ts'),
    path.join(root, 'harness/grade/model/lab-account.ts'),
    path.join(root, 'harness/grade/model/score-sheet.ts'),
    path.join(root, 'harness/scenario/points.ts'),
    path.join(root, 'harness/handout/pasted/find-pasted.ts'));
  const fieldsInResult = (type: string): readonly Field[] => fieldsOf(type)
    .filter(({name}) => !ONLY_IN_FEEDBACK.includes(name))
    .filter(({name}) => type !== 'Grade' || !ONLY_ON_PAGES.includes(name));
  const definitions = {Grade: schema, ...schema.$defs};

  for (const [name, definition] of Object.entries(definitions)) {
    it(`has the fields of the type ${name}, as optional as they are there`, () => {
      const fields = fieldsInResult(name);
      expect(Object.keys(definition.properties ?? {}).sort()).to.deep.equal(
        fields.map(field => field.name).sort());
      expect([...definition.required ?? []].sort()).to.deep.equal(
        fields.filter(field => !field.isOptional).map(field => field.name).sort());
    });

    it(`allows the same words as ${name}`, () => {
      const fields = fieldsInResult(name);
      for (const field of fields.filter(({words}) => words.length > 0)) {
        const allowed = definition.properties?.[field.name]?.enum ?? [];
        expect([...allowed].map(String).sort(), field.name).to.deep.equal([...field.words].sort());
      }
    });

    it(`says what each field of ${name} is`, () => {
      for (const [field, {description}] of Object.entries(definition.properties ?? {})) {
        expect(description ?? '', field).to.match(/^[A-Z'1].{9,}[.]$/s);
      }
    });
  }

  for (const [name, value] of Object.entries({PLAIN, REFUSED, WHOLE})) {
    it(`accepts a grade made by hand: ${name}`, () => {
      expect(problemsOf(JSON.parse(resultJson(value)))).to.deep.equal([]);
    });
  }

  it('accepts a field that a newer kit adds, at every level', () => {
    const hasFixedFields = (key: string, value: unknown): value is object =>
      typeof value === 'object' && value !== null && !Array.isArray(value) && key !== 'known';
    const newer: unknown = JSON.parse(resultJson(WHOLE), (key, value: unknown) =>
      (hasFixedFields(key, value) ? {...value, added: 'later'} : value));
    expect(problemsOf(newer)).to.have.length.above(5);
    expect(validatorFor(schema)(newer)).to.deep.equal([]);
    expect(JSON.stringify(schema)).to.not.match(/"(?:additional|unevaluated)Properties":false/);
  });

  it('accepts every lab there is, also the elective 0', () => {
    for (const {number} of allLabs()) {
      const late = [{...WHOLE.late[0]!, lab: number}];
      const value = grade([lab([scenario()], {lab: number})], {
        late, excused: [number], notGraded: [number], held: 'a reason',
        ownDueDates: [{lab: number, dueAt: late[0]!.dueAt, because: 'extension'}],
      });
      expect(problemsOf(value), String(number)).to.deep.equal([]);
    }
  });

  for (const [name, text] of Object.entries(HOSTILE)) {
    it(`accepts a grade that quotes ${name}, and its file says the same`, () => {
      const {typeErrorQuote: _quote, ...value} = hostile(text);
      expect(problemsOf(value)).to.deep.equal([]);
      const [written] = jsonFiles.write([hostile(text)], context()).values();
      expect(JSON.parse(String(written))).to.deep.equal(value);
      expect(jsonOf(value)).to.not.match(/[\x00-\x09\x0b-\x1f\x7f-\x9f\u2028\u2029\u202e]/);
    });
  }

  const wrong: Readonly<Record<string, unknown>> = {
    'a field that it does not describe': changed({score: 3}),
    'another version': changed({schema: 2}),
    'points below 0': changed({total: -1}),
    'points as text': changed({points: '12'}),
    'a tier there is not': changed({sandbox: {...PLAIN.sandbox, tier: 5}}),
    'a digest cut short': changed({digest: 'abc'}),
    'a verdict there is not': grade([lab([scenario({verdict: 'skipped' as 'passed'})])]),
    'such a field in a scenario': grade([lab([{...scenario(), line: 3} as never])]),
    'a date without a time': changed({late: [{...WHOLE.late[0], dueAt: '2026-11-03'}]}),
    'nothing': {},
  };
  for (const [name, value] of Object.entries(wrong)) {
    it(`refuses ${name}`, () => expect(problemsOf(value)).to.not.deep.equal([]));
  }
});
