/** In a group's name the order counts, and case, spacing and Moodle's rewriting do not. */
import {expect} from 'chai';
import {
  findGroupNames, findGroupNamesOfFolder,
} from '../../../../harness/gradebook/model/group-names';

const NAMES = [
  'Team 1.2', 'Team 2.1', 'Team 12', 'Red Blue', 'Blue Red', 'otters', 'Otters', 'Tue 10:00',
  'Tue 1000', 'R&D: Tom\'s_team', '海獭',
];

describe('the name of a group', () => {
  for (const [word, expected] of [
    ['team1-2', ['Team 1.2']],
    ['TEAM  2.1', ['Team 2.1']],
    ['team_12', ['Team 12']],
    ['Team 21', []],
    ['blue-red', ['Blue Red']],
    ['Otters', ['Otters']],
    ['OTTERS', ['otters', 'Otters']],
    ['Ramp;D Toms team', ['R&D: Tom\'s_team']],
    ['海獭', ['海獭']],
    ['-', []],
  ] as const) {
    it(`"${word}" fits ${expected.join(' and ') || 'no group'}`, () => {
      expect(findGroupNames(word, NAMES)).to.deep.equal(expected);
      expect(findGroupNamesOfFolder(word, NAMES)).to.deep.equal(expected);
    });
  }

  it('decides by its exact spelling, except in a folder that Moodle may have rewritten', () => {
    expect(findGroupNames('Tue 1000', NAMES)).to.deep.equal(['Tue 1000']);
    expect(findGroupNamesOfFolder('Tue 1000', NAMES)).to.deep.equal(['Tue 10:00', 'Tue 1000']);
  });
});
