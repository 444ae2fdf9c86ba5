/**
 * Each of the kit's rules has a title that can be a headline.
 */
import {expect} from 'chai';
import {RULE_TABLE} from '../../../../harness/scenario/rules/table';

const TITLE_LENGTH_MAX = 70;

describe('the titles of mistakes', () => {
  const titles = [...RULE_TABLE.values()].flatMap(({title}) => title ?? []);

  it('are in every row', () => {
    const untitled = [...RULE_TABLE].filter(([, {title}]) => title === undefined);
    expect(untitled.map(([rule]) => rule)).to.deep.equal([]);
  });

  it(`have at most ${TITLE_LENGTH_MAX} characters`, () => {
    expect(titles.filter(title => title.length > TITLE_LENGTH_MAX)).to.deep.equal([]);
  });

  it('begin with a capital, and have no full stop, number or server name', () => {
    const headline = /^[A-Z][A-Za-z ,'-]+[A-Za-z]$/;
    expect(titles.filter(title => !headline.test(title))).to.deep.equal([]);
  });

  it('are all different', () => {
    expect(titles.filter((title, n) => titles.indexOf(title) !== n)).to.deep.equal([]);
  });
});
