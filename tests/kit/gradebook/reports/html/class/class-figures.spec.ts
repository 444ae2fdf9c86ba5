/** The numbers of a class: bars and medians. */
import {expect} from 'chai';
import {
  barsOf, labFigures, medianOf,
} from '../../../../../../harness/gradebook/reports/html/class/class-figures';
import {MISTAKES, gradeFor} from '../sample-class';
import type {Mistake} from '../sample-class';

const grade = (submission: string, labs: number, ...mistakes: readonly Mistake[]) => (
  gradeFor({submission, labs, mistakes})
);

describe('bars', () => {
  it('keep nothing and everything apart from what is between', () => {
    expect(barsOf([0, 0.001, 0.199, 0.2, 0.5, 0.999, 1, 1], 5)).to.deep.equal([
      {label: '0', count: 1}, {label: '1–19', count: 2}, {label: '20–39', count: 1},
      {label: '40–59', count: 1}, {label: '60–79', count: 0}, {label: '80–99', count: 1},
      {label: 'all', count: 2},
    ]);
  });

  it('count everybody once', () => {
    for (let share = 0; share <= 1; share += 1 / 64) {
      expect(barsOf([share], 5).reduce((sum, {count}) => sum + count, 0)).to.equal(1);
    }
  });
});

describe('a median', () => {
  it('is the middle one, or between the middle two', () => {
    expect(medianOf([9, 1, 5])).to.equal(5);
    expect(medianOf([4, 1, 2, 100])).to.equal(3);
    expect(medianOf([7])).to.equal(7);
    expect(medianOf([])).to.equal(0);
  });
});

describe('figures of a lab', () => {
  it('count who has all and who has not begun, and not at all who was not graded', () => {
    const refused = {...grade('refused', 0), labs: [], refused: 'a bomb'};
    const figures = labFigures([
      grade('a', 7), grade('b', 7, MISTAKES.counts), grade('c', 3), refused,
    ]);
    expect(figures.map(({lab}) => lab.lab)).to.deep.equal([1, 2, 3, 4, 5, 6, 7]);
    expect(figures[3]).to.deep.include({notBegun: 1, points: [10, 5, 0], median: 5});
    expect(figures[0]).to.deep.include({notBegun: 0, points: [8, 8, 8]});
  });
});
