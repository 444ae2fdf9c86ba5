/** Addresses that people have shared still lead to the same state. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {readKitFile} from '../../../harness/parts/kit-files';
import {storyAt} from '../../../harness/tutor/play/address';
import {findSubject} from '../../../harness/scenario/subject';
import {writeStory} from '../../../harness/stories/story';
import {Visitor} from '../site/engine/live-visitor';

interface SharedAddress {
  readonly name: string;
  readonly address: string;
  readonly story: string;
  readonly servers: readonly string[];
  readonly messages: readonly string[];
  readonly hasLostWrite: boolean;
}

const FIXTURE = 'tests/kit/compatibility/fixtures/address-2/addresses.json';

describe('a shared address', () => {
  const host = new InProcessHost();
  after(() => host.close());

  for (const shared of JSON.parse(readKitFile(FIXTURE)) as readonly SharedAddress[]) {
    it(`leads to the same state: ${shared.name}`, async () => {
      const {address, servers, messages} = shared;
      const story = storyAt(address)!;
      expect(writeStory(story)).to.equal(shared.story);
      const ownCode = story.rulesOff === undefined ? findSubject('reference') : undefined;
      const visitor = new Visitor(host, ownCode);
      const {safety} = await visitor.send({kind: 'open', address});
      expect(visitor.sight).to.deep.include({servers, messages});
      expect(safety.hasLostWrite).to.equal(shared.hasLostWrite);
    });
  }
});
