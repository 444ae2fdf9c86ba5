/** What Windows-1252 has and Latin-1 has not: quotes, dashes, and letters of some names. */
import {expect} from 'chai';
import {ListText} from '../../../harness/instructor/people/lists/list-text';
import {windowsText} from '../../../harness/system/windows-text';

describe('text of Windows-1252', () => {
  it('has its own letters from 0x80 to 0x9f, on every version of Node.js', () => {
    const bytes = Buffer.from([0x4f, 0x92, 0x42, 0x20, 0x8e, 0x69, 0x9e, 0x65, 0x6b, 0x20, 0xe9]);
    expect(windowsText(bytes)).to.equal('O’B Žižek é');
    const list = ListText.read(bytes, 'roster.csv');
    expect(list.decode(list.units)).to.equal('O’B Žižek é');
  });
});
