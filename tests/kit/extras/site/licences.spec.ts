/** The site lists the licences of packages that other packages have inlined. */
import {expect} from 'chai';
import fs from 'node:fs';
import {SINON} from '../../../../harness/host/globals/box-packages';
import {licenceText} from '../../../../harness/extras/site/licences';

describe('the site\'s licences', () => {
  for (const name of ['chai', SINON]) {
    it(`have a notice for each package inside ${name}`, () => {
      const file = require.resolve(name);
      const inlined = fs.readFileSync(file, 'utf8').match(/(?<=node_modules\/)(@\w+\/)?[\w-]+/g)!;
      const listed = licenceText([file]).split(/^-{80}\n/m)
        .filter(notice => /copyright/i.test(notice))
        .map(notice => notice.split(' ')[0]);
      expect(listed).to.include.members(inlined);
    });
  }
});
