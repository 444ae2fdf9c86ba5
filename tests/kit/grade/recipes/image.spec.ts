/** Checks the example image without starting it. A page that it lacks would cause no error. */
import {expect} from 'chai';
import {listUnitExamples} from '../../../../harness/gradebook/similarity/unit-examples';
import {liesIn} from '../../../../harness/parts/kit-files';
import {dockerLaunch, podLaunch, readDockerfile} from './container-recipes';

describe('the example image', () => {
  it('has the examples that --similarity counts as given code', () => {
    const copied = readDockerfile('COPY').flatMap(line => line.split(' ').slice(0, -1));
    const missing = listUnitExamples().map(({page}) => page)
      .filter(page => !copied.some(place => liesIn(page, place)));
    expect(missing).to.deep.equal([]);
  });

  it('is started without privileges, and requires a sandbox', () => {
    for (const {isPrivileged, command} of [dockerLaunch(), podLaunch(0)]) {
      expect(isPrivileged).to.equal(false);
      expect(command.join(' ')).to.not.match(/--allow-unconfined|--sandbox-at-most/);
    }
  });
});
