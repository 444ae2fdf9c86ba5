/** An ordinary term gives the last release's points, and needs no more commands or checks. */
import {expect} from 'chai';
import {PLAIN_EVENT} from '../../gradebook/trials/drawn-events';
import type {Setting, TermEvent} from '../../gradebook/trials/drawn-events';
import {readReport} from '../../gradebook/trials/kit-process';
import type {KitProcess} from '../../gradebook/trials/kit-process';
import {withEventStaff} from '../../gradebook/trials/trial-events';
import {casesToTest} from '../../full-size';
import {LAST_RELEASE} from '../fixtures';
import {useBothKits} from './released-kit';

interface Effort {
  readonly commands: readonly string[];
  readonly codeCount: number;
  /** The days on which the kit has advised to upload. */
  readonly advisedDays: readonly number[];
  readonly points: readonly string[];
}

/** Each lab lacks a few students. One of them mails her work, and one has an extension. */
const EVENTS: readonly TermEvent[] = [
  {...PLAIN_EVENT, type: 'download', wait: 2, lab: 1, missing: [4, 7, 9]},
  {...PLAIN_EVENT, type: 'mailed file', wait: 1, lab: 1, who: 7},
  {...PLAIN_EVENT, type: 'extension', lab: 2, who: 6},
  {...PLAIN_EVENT, type: 'download', wait: 3, lab: 2, missing: [2, 6]},
  {...PLAIN_EVENT, type: 'download', wait: 2, lab: 2, missing: [2]},
];

const CLASS = {size: 12, hasPairs: false, lateRule: 'penalty', times: 'roster'} as const;
const SETTINGS: readonly Setting[] = [
  {...CLASS, platform: 'Moodle', hasPairs: true},
  {...CLASS, platform: 'folders', hasPairs: true},
  {...CLASS, platform: 'Canvas', times: 'nothing'},
  {...CLASS, platform: 'Moodle'},
  {...CLASS, platform: 'folders', times: 'file dates'},
  {...CLASS, platform: 'folders', times: 'nothing', lateRule: 'none'},
  {...CLASS, platform: 'Moodle without a worksheet', times: 'nothing', lateRule: 'none'},
];

/** Staff say yes to the question about zeros, and confirm what else they must for an upload. */
function runTerm(kit: KitProcess, setting: Setting): Promise<Effort> {
  return withEventStaff(kit, setting, async staff => {
    let codeCount = 0;
    const advisedDays: number[] = [];
    const points: string[] = [];
    for (const event of EVENTS) {
      await staff.take({...event, answer: 'yes'});
      if (event.type === 'extension') continue;
      if (!staff.isUploadAdvised) codeCount += (await staff.confirmAll()).length;
      if (staff.isUploadAdvised) advisedDays.push(staff.day);
      points.push(...readReport(staff.files.course, 'moodle.csv')
        .map(row => `day ${staff.day}: ${Object.values(row).join()}`).sort());
    }
    const commands = staff.diary.filter(line => line.startsWith('day '));
    return {commands, codeCount, advisedDays, points};
  });
}

describe(`an ordinary term, compared with ${LAST_RELEASE}`, () => {
  const kits = useBothKits();

  for (const setting of casesToTest({usual: SETTINGS.slice(0, 3), full: SETTINGS})) {
    it(`needs no more commands: ${JSON.stringify(setting)}`, async () => {
      const released = await runTerm(kits().released, setting);
      const today = await runTerm(kits().today, setting);
      expect(today.commands, today.commands.join('\n'))
        .to.have.length.at.most(released.commands.length);
      expect(today.codeCount, 'the confirmed items').to.be.at.most(released.codeCount);
      expect(released.advisedDays).to.not.deep.equal([]);
      expect(today.advisedDays).to.include.members(released.advisedDays);
      expect(today.points).to.deep.equal(released.points).and.to.have.length.above(0);
    });
  }
});
