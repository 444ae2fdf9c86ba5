/** Names in a policy's `students`: a submission, or one student by id or email. */
import {expect} from 'chai';
import {DEFAULT_POLICY} from '../../../../harness/instructor/points/policy';
import {StudentRules} from '../../../../harness/instructor/points/student-rules';
import type {Named} from '../../../../harness/instructor/points/student-rules';

const KIM: Named = {names: ['kim'], students: [{id: '17', email: 'kim@uni.example'}]};
const LEE: Named = {names: ['lee', '18'], students: [{id: '19', email: 'lee@uni.example'}]};
const ANN: Named = {names: ['ann'], students: [{id: '18', email: 'ann@uni.example'}]};

function rules(...names: readonly string[]): StudentRules {
  const students = Object.fromEntries(names.map((name, n) => [name, {excusedDays: n + 1}]));
  return new StudentRules({...DEFAULT_POLICY, students}, [KIM, LEE, ANN]);
}

function daysOf(found: StudentRules, named: Named): readonly (number | undefined)[] {
  return found.entriesFor(named).map(({excusedDays}) => excusedDays);
}

describe('a name in a policy\'s students', () => {
  it('is a submission\'s, a student\'s id or a student\'s email', () => {
    for (const name of ['kim', '17', 'KIM@uni.example']) {
      expect(daysOf(rules(name), KIM), name).to.deep.equal([1]);
      expect(daysOf(rules(name), LEE), name).to.deep.equal([]);
    }
  });

  it('is the submission\'s where it is also another student\'s id', () => {
    expect(daysOf(rules('18'), LEE)).to.deep.equal([1]);
    expect(daysOf(rules('18'), ANN)).to.deep.equal([]);
  });

  it('may stand beside another name of the same student', () => {
    expect(daysOf(rules('17', 'kim'), KIM)).to.deep.equal([2, 1]);
  });

  it('is nobody\'s and is told where it fits two students, or none', () => {
    const other: Named = {names: ['zoe'], students: [{id: 'kim@uni.example'}]};
    const students = {'kim@uni.example': {excusedDays: 1}, 'tim': {excusedDays: 1}};
    const found = new StudentRules({...DEFAULT_POLICY, students}, [KIM, other]);
    expect([daysOf(found, KIM), daysOf(found, other)]).to.deep.equal([[], []]);
    expect(found.unclearNames).to.deep.equal(['kim@uni.example']);
    expect(found.unknownNames).to.deep.equal(['tim']);
  });
});
