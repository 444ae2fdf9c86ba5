/** A validator from the cache answers as ajv does, and never for another schema. */
import {Ajv} from 'ajv';
import {expect} from 'chai';
import {execFileSync} from 'node:child_process';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {courseSchema} from '../../../../harness/gradebook/inputs/policy-file';
import {compileValidator} from '../../../../harness/gradebook/inputs/schema-validator';
import {isMoment, isTimeZone} from '../../../../harness/gradebook/model/calendar';
import {expectNoneToMatch} from '../../kit-paths';

const LIST_LOADED = `
  require(process.argv[1]);
  require(process.argv[2]).compileValidator({type: 'string'}, {});
  process.stdout.write(Object.keys(require.cache).join('\\n'));
`;

describe('a cached validator', () => {
  it('reports the same errors as ajv itself', () => {
    const formats = {moment: isMoment, timeZone: isTimeZone};
    const direct = new Ajv({allErrors: true, verbose: true, formats}).compile(courseSchema());
    const cached = compileValidator(courseSchema(), formats);
    const course = {
      name: '', colour: 1, timeZone: 'Mars/Olympus', seeds: -1, formats: ['feedback', 'feedback'],
      labs: {1: {due: 'soon'}, one: {}}, reveal: {hidden: 'all'}, columns: {design: {}},
    };
    expect([direct(course), cached(course), cached({})]).to.deep.equal([false, false, true]);
    cached(course);
    expect(cached.errors).to.deep.equal(direct.errors);
  });

  it('follows a change of the schema, or of a format\'s check', () => {
    expect([1, 2].map(maximum => compileValidator({type: 'number', maximum}, {})(2)))
      .to.deep.equal([false, true]);
    const schema = {type: 'string', format: 'word'};
    expect([false, true].map(answer => compileValidator(schema, {word: () => answer})('a')))
      .to.deep.equal([false, true]);
  });

  it('spares the next process ajv\'s compiler', () => {
    compileValidator({type: 'string'}, {});
    const loaded = execFileSync(process.execPath, [
      '-e', LIST_LOADED, path.join(root, 'harness/host/register.js'),
      path.join(root, 'harness/gradebook/inputs/schema-validator.ts'),
    ], {encoding: 'utf8'});
    expect(loaded).to.include('schema-validator.ts');
    expectNoneToMatch([loaded], /ajv[\\/]dist/, [require.resolve('ajv')]);
  });
});
