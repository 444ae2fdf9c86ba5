/** Names in a policy's `students`: a submission, or one student by id, email or name. */
import {expect} from 'chai';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {SubmissionEntries} from '../../../../harness/gradebook/points/named-entries';
import type {Named} from '../../../../harness/gradebook/points/named-entries';

const KIM: Named = {names: ['kim'], students: [{id: '17', email: 'kim@uni.example', name: '王小明'}]};
const LEE: Named = {names: ['lee', '18'], students: [{id: '19', email: 'lee@uni.example'}]};
const ANN: Named = {names: ['ann'], students: [{id: '18', email: 'ann@uni.example'}]};
const ALL = [KIM, LEE, ANN];

function policyWith(...names: readonly string[]): Policy {
  const students = Object.fromEntries(names.map((name, n) => [name, {excusedDays: n + 1}]));
  return {...DEFAULT_POLICY, students};
}

function daysOf(policy: Policy, named: Named, all = ALL): readonly (number | undefined)[] {
  return new SubmissionEntries(policy, all).settingsFor(named.names[0]!)
    .map(({excusedDays}) => excusedDays);
}

describe('a name in a policy\'s students', () => {
  it('is a submission\'s, or a student\'s id, email or name', () => {
    for (const name of ['kim', '17', 'KIM@uni.example', '王小明']) {
      expect(daysOf(policyWith(name), KIM), name).to.deep.equal([1]);
      expect(daysOf(policyWith(name), LEE), name).to.deep.equal([]);
    }
  });

  it('is the student\'s where it is also another student\'s folder', () => {
    expect(daysOf(policyWith('18'), LEE)).to.deep.equal([]);
    expect(daysOf(policyWith('18'), ANN)).to.deep.equal([1]);
  });

  it('may stand beside another name of the same student', () => {
    expect(daysOf(policyWith('17', 'kim'), KIM)).to.deep.equal([2, 1]);
  });

  it('is nobody\'s and is told where it fits two students, or none', () => {
    const other: Named = {names: ['zoe'], students: [{id: '20', email: 'kim@uni.example'}]};
    const [policy, all] = [policyWith('kim@uni.example', 'tim'), [KIM, other]];
    expect(all.map(named => daysOf(policy, named, all))).to.deep.equal([[], []]);
    expect(new SubmissionEntries(policy, all).entries.map(({kind}) => kind))
      .to.deep.equal(['several', 'nobody']);
  });

  it('gives a group with one result the hold and the days of one member alone', () => {
    const pair = {names: ['otters'], students: [...KIM.students, ...LEE.students]};
    const shared = {alone: true, held: 'why', excusedDays: 2};
    const students = {17: {...shared, excused: [1], override: {points: 3, why: 'oral exam'}}};
    const entries = new SubmissionEntries({...DEFAULT_POLICY, students}, [pair]);
    expect(entries.settingsFor('otters')).to.deep.equal([shared]);
  });
});
