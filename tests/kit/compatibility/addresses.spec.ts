/** Addresses that people have shared still lead to the same state. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {readKitFile} from '../../../harness/parts/kit-files';
import {storyAt} from '../../../harness/tutor/play/address';
import {findSubject} from '../../../harness/scenario/subject';
import {writeStory} from '../../../harness/scenario/stories/story';
import {Visitor} from '../extras/site/engine/live-visitor';

interface SharedAddress {
  readonly name: string;
  readonly address: string;
  readonly story: string;
  readonly servers: readonly string[];
  readonly messages: readonly string[];
  readonly hasLostWrite: boolean;
}

const FIXTURES = ['address-2', 'address-3', 'address-4', 'address-5']
  .map(folder => `tests/kit/compatibility/fixtures/${folder}/addresses.json`);

describe('a shared address', () => {
  const host = new InProcessHost();
  after(() => host.close());

  const addresses = FIXTURES.flatMap(file => JSON.parse(readKitFile(file)) as SharedAddress[]);
  for (const shared of addresses) {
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
