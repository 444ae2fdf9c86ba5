/** A cell of a class list may name several tutor groups, and a group's name may look like that. */
import {expect} from 'chai';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {isInSection} from '../../../../harness/gradebook/people/listed-sections';
import {listGroupsIn} from '../../../../harness/gradebook/people/section-cells';
import {viewOf} from '../../../../harness/gradebook/reports/html/class-view';
import {PLAIN} from '../reports/formats/example-grades';

const naming = (...names: readonly string[]): Policy =>
  ({...DEFAULT_POLICY, sections: Object.fromEntries(names.map(name => [name, {labs: {}}]))});

const CELLS: readonly (readonly [cell: string, groups: string, ...named: string[]])[] = [
  ['A and B', 'A|B'],
  ['A, B, and C', 'A|B|C'],
  ['Lecture 001, Tutorial 015, and Honours', 'Lecture 001|Tutorial 015|Honours', 'Tutorial 014'],
  ['C, B, and A', 'C|B|A'],
  ['A, B, C, and B2', 'A|B|C|B2'],
  ['C, B, and A', 'C, B, and A', 'C, B, and A'],
  ['A, Tuesday, 10:00, and Z', 'A|Tuesday, 10:00|Z'],
  ['A and A', 'A'],
  ['B,A', 'B|A'],
  ['Tuesday, 10:00', 'Tuesday, 10:00', 'Tuesday'],
  ['Band and Sandy', 'Band|Sandy'],
  ['A and B', 'A and B', 'a AND b', 'A'],
  ['Monday and Friday', 'Monday|Friday', 'Friday'],
  ['Theory and Practice', 'Theory and Practice'],
  ['Lecture and Theory and Practice', 'Lecture|Theory and Practice'],
  ['Theory and Practice and Tutorial', 'Theory and Practice|Tutorial', 'Tutorial'],
  ['A and Logic and Proof', 'A|Logic and Proof', 'Logic and Proof', 'Logic'],
  ['Logic and Proof and Z', 'Logic and Proof|Z', 'Logic and Proof'],
  ['A, Logic and Proof, and Z', 'A|Logic and Proof|Z', 'Logic'],
  ['Lecture and Tuesday, 10:00', 'Lecture|Tuesday, 10:00', 'Tuesday'],
  ['A, B, and Tuesday, 10:00', 'A|B|Tuesday, 10:00'],
  ['Ants, Bees, and Wasps and Z', 'Ants, Bees, and Wasps|Z', 'Ants, Bees, and Wasps'],
  ['Z,Logic and Proof', 'Z|Logic and Proof', 'Logic and Proof'],
  ['Lecture,Mon,Wed', 'Lecture|Mon,Wed', 'Mon,Wed'],
  ['Group 1 B and Lecture', 'Group 1 B|Lecture', 'Group 1'],
];

describe('a cell of tutor groups', () => {
  for (const [cell, groups, ...named] of CELLS) {
    it(`"${cell}" is ${groups} if the policy names ${named.join('|') || 'nothing'}`, () => {
      expect(listGroupsIn(cell, naming(...named)).join('|')).to.equal(groups);
    });
  }

  it('is found by a name with "and" that the policy lacks, and by its whole text', () => {
    const section = 'A and Logic and Proof';
    const found = ['A', 'logic and proof', section, 'Log']
      .map(name => isInSection({section}, name, naming()));
    expect(found).to.deep.equal([true, true, true, false]);
  });

  it('is not found by a part of a name of the policy', () => {
    const section = 'Logic and Proof';
    expect(isInSection({section}, 'Logic', naming(section))).to.equal(false);
  });

  it('gives the class page the same groups', () => {
    const grade = {...PLAIN, student: {section: 'A and Logic and Proof'}};
    const {entries} = viewOf([grade], {kit: '', policy: naming('Logic and Proof')});
    expect(entries[0]!.sections).to.deep.equal(['A', 'Logic and Proof']);
  });
});
