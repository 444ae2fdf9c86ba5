/** The example image has the pages that the grader reads. A missing page causes no error. */
import {expect} from 'chai';
import {listUnitExamples} from '../../../../harness/instructor/similarity/unit-examples';
import {liesIn} from '../../../../harness/parts/kit-files';
import {readDockerfile} from './container-recipes';

describe('the example image', () => {
  it('has the examples that --similarity counts as given code', () => {
    const copied = readDockerfile('COPY').flatMap(line => line.split(' ').slice(0, -1));
    const missing = listUnitExamples().map(({page}) => page)
      .filter(page => !copied.some(place => liesIn(page, place)));
    expect(missing).to.deep.equal([]);
  });
});
