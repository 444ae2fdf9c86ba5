/** A policy file is checked whole; what it leaves out has its default. */
import {Ajv} from 'ajv';
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {
  courseSchema, PolicyMistakes, readPolicy,
} from '../../../../harness/gradebook/inputs/policy-file';
import {
  DEFAULT_POLICY, digestOf, revealOf, runDigestOf, visibilityOf, worthOf,
} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {allLabs} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const LABS = allLabs().map(({number}) => number).join(', ');
const SUCH_AS = 'such as "2026-11-30T23:59:00+01:00", or with timeZone "2026-11-30 23:59"';

describe('a policy file', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-policy-')); });
  afterEach(() => removeFolder(folder));

  function read(text: string): Policy {
    const file = path.join(folder, 'policy.json');
    fs.writeFileSync(file, text);
    return readPolicy(file, allLabs());
  }

  function mistakes(value: unknown): readonly string[] {
    try {
      read(JSON.stringify(value));
      return [];
    } catch (error) {
      expect(error).to.be.instanceOf(PolicyMistakes);
      return (error as PolicyMistakes).lines;
    }
  }

  it('is checked by a valid schema, which a course\'s contains', () => {
    expect(new Ajv().validateSchema(courseSchema())).to.equal(true);
  });

  it('changes only the fields that it has', () => {
    const policy = read(JSON.stringify({
      $schema: 'policy.schema.json', labs: {5: {points: 30, due: '2026-11-30T23:59+01:00'}},
      late: {daysFree: 3}, reveal: {hidden: 'nothing', scenarios: {'5-random-five': 'claim'}},
      students: {kim: {excusedDays: 2}},
    }));
    expect(policy).to.deep.equal({
      ...DEFAULT_POLICY, labs: {5: {points: 30, due: '2026-11-30T23:59+01:00'}},
      late: {...DEFAULT_POLICY.late, daysFree: 3}, students: {kim: {excusedDays: 2}},
      reveal: {public: 'full', hidden: 'nothing', scenarios: {'5-random-five': 'claim'}},
    });
    expect(read('{}')).to.deep.equal(DEFAULT_POLICY);
  });

  const MISTAKES: readonly (readonly [unknown, string])[] = [
    [[], 'the whole: takes an object of settings, not []'],
    [{colour: 1}, 'colour: there is no such setting; there are $schema, labs, seeds, ' +
      'hiddenSeeds, hiddenShare, reveal, visibility, late, students, typeErrors, scenarioPoints, ' +
      'standIns, languages, safety, stepPoints, fileNames, timeZone, sections, columns, quiz, ' +
      'hunt'],
    [{labs: {election: {}}}, 'labs.election: a lab goes by its number, such as "5"'],
    [{labs: {99: {points: 1}}}, `labs.99: there is no lab 99; the labs are ${LABS}`],
    [{stepPoints: [3, 99]}, `stepPoints: there is no lab 99; the labs are ${LABS}`],
    [{stepPoints: true}, 'stepPoints: takes a list of labs, such as [3, 4, 5, 7], not true'],
    [{labs: {5: {points: -1}}}, 'labs.5.points: takes a number of points, 0 or more, not -1'],
    [{labs: {5: {due: '2026-11-30T23:59:00'}}}, 'labs.5.due: takes a moment with its offset, ' +
      `${SUCH_AS}, not "2026-11-30T23:59:00"`],
    [{labs: {5: {due: '2026-13-30T23:59:00Z'}}}, 'labs.5.due: takes a moment with its offset, ' +
      `${SUCH_AS}, not "2026-13-30T23:59:00Z"`],
    [{seeds: 0}, 'seeds: takes a whole number from 1 to 10000, not 0'],
    [{hiddenSeeds: {secret: 'x'}}, 'hiddenSeeds.secret: takes a text of 8 characters or more ' +
      'that nobody can guess, not "x"'],
    [{reveal: {public: 'all'}}, 'reveal.public: takes "full", "claim" or "nothing", not "all"'],
    [{reveal: {scenarios: {'5-nothing': 'full'}}}, 'reveal.scenarios.5-nothing: there is no such ' +
      'scenario; one is named as in its replay token, such as "5-random-five"'],
    [{visibility: {hidden: 'never'}}, 'visibility.hidden: takes "visible", "hidden", ' +
      '"after_due_date" or "after_published", not "never"'],
    [{late: {penaltyPerDay: 10}}, 'late.penaltyPerDay: takes a share of the lab\'s points from 0 ' +
      'to 1, such as 0.1, not 10'],
    [{students: {kim: {override: {points: 3}}}}, 'students.kim.override.why: is missing; ' +
      'students.kim.override takes an object with points and why'],
    [{students: {'a/b~c': {days: 3}}}, 'students.a/b~c.days: there is no such setting; there are ' +
      'excusedDays, override, excused, labs, alone, held'],
    [{students: {kim: {labs: {99: {extraDays: 1}}}}},
      `students.kim.labs.99: there is no lab 99; the labs are ${LABS}`],
    [{students: {kim: {labs: {2: {extraDays: 0.5}}}}}, 'students.kim.labs.2.extraDays: takes a ' +
      'whole number of days from 0 to 10000, not 0.5'],
    [{students: {kim: {held: true}}}, 'students.kim.held: takes a text that says why the grade ' +
      'is held back, not true'],
    [{sections: {Tuesday: {labs: {2: {due: 'Friday'}}}}}, 'sections.Tuesday.labs.2.due: takes a ' +
      `moment with its offset, ${SUCH_AS}, not "Friday"`],
    [{sections: {Tuesday: {labs: {99: {due: '2026-11-30T23:59:00Z'}}}}},
      `sections.Tuesday.labs.99: there is no lab 99; the labs are ${LABS}`],
    [{students: {kim: {excused: [99]}}},
      `students.kim.excused: there is no lab 99; the labs are ${LABS}`],
    [{students: {kim: {excused: 3}}}, 'students.kim.excused: takes a list of labs by number, ' +
      'such as [3], not 3'],
    [{scenarioPoints: {'5-nothing': 1}}, 'scenarioPoints.5-nothing: there is no such scenario; ' +
      'one is named as in its replay token, such as "5-random-five"'],
    [{scenarioPoints: {'5-random-five': 12, '5-winner': 9}}, 'scenarioPoints: scenarios of lab 5 ' +
      'have 21 points, and the lab is worth 20'],
    [{safety: {labAtMost: 50}}, 'safety.labAtMost: takes a share of the lab\'s points from 0 to ' +
      '1, such as 0.5, not 50'],
    [{timeZone: 'CEST'}, 'timeZone: takes the name of a time zone, such as "Europe/Berlin", not ' +
      '"CEST"'],
    [{typeErrors: {each: '1'}}, 'typeErrors.each: takes a number of points, 0 or more, not "1"'],
  ];
  for (const [value, says] of MISTAKES) {
    it(`is told in one line: ${says.slice(0, 60)}…`, () => {
      expect(mistakes(value)).to.deep.equal([says]);
    });
  }

  it('has all its mistakes told at once', () => {
    expect(mistakes({seeds: 'ten', late: {daysFree: 1.5}, x: 1})).to.have.length(3);
    expect(mistakes({
      seeds: 'ten', labs: {99: {}, election: {}}, reveal: {scenarios: {'5-nothing': 'all'}},
    }).map(line => line.split(':')[0])).to.have.members([
      'seeds', 'labs.99', 'labs.election', 'reveal.scenarios.5-nothing',
      'reveal.scenarios.5-nothing',
    ]);
    expect(mistakes({labs: 9, reveal: [], visibility: {scenarios: 'x'}})).to.have.length(3);
  });

  it('may give step points only to a lab whose tests all have a step', () => {
    const file = path.join(folder, 'steps.json');
    fs.writeFileSync(file, '{"stepPoints": [4]}');
    const lab = allLabs().find(({number}) => number === 4)!;
    expect(() => readPolicy(file, [{...lab, testsByStep: {}}]))
      .to.throw(/stepPoints: the test 4-\S+ has no step; give it one in testsByStep of labs\/4-/);
  });

  it('that is no JSON, or not there, is told', () => {
    expect(() => read('{"seeds": 3,}')).to.throw(/policy\.json: is not JSON: /);
    expect(() => readPolicy(path.join(folder, 'none'), [])).to.throw(/none: cannot be read: /);
  });

  it('has no setting that the guide leaves out', () => {
    const guide = fs.readFileSync(path.join(root, 'docs/policy.md'), 'utf8');
    const schema = fs.readFileSync(path.join(root, 'harness/grade/policy.schema.json'), 'utf8');
    const settings = Object.keys((JSON.parse(schema) as {properties: object}).properties);
    const missing = settings.filter(name => name !== '$schema' && !guide.includes(`\`${name}`));
    expect(missing).to.deep.equal([]);
  });

  it('may be what the guide shows', () => {
    const guide = fs.readFileSync(path.join(root, 'docs/policy.md'), 'utf8');
    const examples = [...guide.matchAll(/^```json\n(.*?)^```/gms)].map(([, text]) => text ?? '');
    expect(examples.length).to.be.greaterThan(2);
    for (const text of examples) expect(() => read(text), text).to.not.throw();
  });
});

describe('a policy', () => {
  it('says what is revealed and visible by name, or else by kind', () => {
    const policy: Policy = {
      ...DEFAULT_POLICY,
      reveal: {public: 'full', hidden: 'claim', scenarios: {'5-a': 'nothing'}},
      visibility: {public: 'visible', hidden: 'after_published', scenarios: {'5-a': 'hidden'}},
    };
    expect([revealOf(policy, 5, 'a', false), revealOf(policy, 4, 'a', false),
      revealOf(policy, 4, 'a', true)]).to.deep.equal(['nothing', 'full', 'claim']);
    expect([visibilityOf(policy, 5, 'a', true), visibilityOf(policy, 4, 'a', false),
      visibilityOf(policy, 4, 'a', true)]).to.deep.equal(['hidden', 'visible', 'after_published']);
  });

  it('has one digest however it is written, and another one when it changes', () => {
    const one = {...DEFAULT_POLICY, labs: {1: {points: 3, due: 'x'}, 2: {points: 4}}};
    const same = {...DEFAULT_POLICY, labs: {2: {points: 4}, 1: {due: 'x', points: 3}}};
    expect(digestOf(one)).to.equal(digestOf(same));
    expect(digestOf({...one, hiddenShare: 0.3})).to.not.equal(digestOf(one));
  });

  it('asks for a regrade when what is run changes, not when dates or points do', () => {
    const base = runDigestOf(DEFAULT_POLICY);
    const settledOnly: readonly Partial<Policy>[] = [
      {labs: {1: {due: '2026-11-30T23:59Z'}}}, {late: {...DEFAULT_POLICY.late, daysFree: 3}},
      {students: {kim: {excusedDays: 2}}}, {typeErrors: {each: 1, most: 2}},
      {reveal: {...DEFAULT_POLICY.reveal, public: 'claim'}},
      {labs: {1: {points: 3}}}, {hiddenShare: 0}, {scenarioPoints: {'5-winner': 2}},
      {safety: {labAtMost: 0.5}}, {timeZone: 'Europe/Berlin'}, {standIns: false},
    ];
    for (const change of settledOnly) {
      expect(runDigestOf({...DEFAULT_POLICY, ...change}), JSON.stringify(change)).to.equal(base);
    }
    const runs: readonly Partial<Policy>[] = [
      {seeds: 5}, {hiddenSeeds: {count: 2, secret: 'another one'}},
    ];
    for (const change of runs) {
      expect(runDigestOf({...DEFAULT_POLICY, ...change}), JSON.stringify(change))
        .to.not.equal(base);
    }
  });

  it('may make a lab worth something else', () => {
    const lab = {number: 5, points: 20};
    expect(worthOf({...DEFAULT_POLICY, labs: {5: {points: 0}}}, lab)).to.equal(0);
    expect(worthOf(DEFAULT_POLICY, lab)).to.equal(20);
  });
});
