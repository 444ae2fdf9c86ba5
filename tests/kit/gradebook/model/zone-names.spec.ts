/** Names of time zones that may mislead. */
import {expect} from 'chai';
import {offsetMs} from '../../../../harness/gradebook/model/calendar';
import {
  findOppositeOffset, isClearZoneName, suggestZone,
} from '../../../../harness/gradebook/model/zone-names';

describe('the name of a time zone', () => {
  it('is unclear if its sign is the opposite of its offset', () => {
    for (const name of ['Etc/GMT-5', 'etc/gmt+1', 'Etc/GMT-12', 'Etc/GMT+10', 'Etc/GMT-14']) {
      expect(isClearZoneName(name), name).to.equal(false);
      expect(Number(findOppositeOffset(name)!.slice(3)) * 3_600_000).to.equal(offsetMs(0, name));
    }
  });

  it('is clear for anywhere on Earth, for UTC, and with a city', () => {
    const names = [
      'Etc/GMT+12', 'etc/gmt+12', 'UTC', 'Etc/UTC', 'Etc/GMT', 'Etc/GMT0', 'Etc/GMT+0', 'Etc/GMT-0',
      'Europe/Berlin',
    ];
    expect(names.filter(name => !isClearZoneName(name))).to.deep.equal([]);
  });

  it('gets the suggestion that people usually mean', () => {
    expect(['Etc/GMT-5', 'EST', 'Etc/GMT+9'].map(suggestZone))
      .to.deep.equal(['America/New_York', 'America/New_York', 'Asia/Tokyo']);
  });
});
