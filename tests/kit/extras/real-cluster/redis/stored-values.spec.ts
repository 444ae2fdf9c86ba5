/**
 * Values of any bytes: they take little room as JSON, and no client can tell how they are kept.
 */
import {expect} from 'chai';
import {bytesOf, storedForm} from '../../../../../harness/extras/real-cluster/redis/stored-values';
import {FakeFrontEnd} from '../fake-front-end';
import {FakeStore} from '../fake-store';

const LENGTH = 100_000;
const everyByte = Buffer.from(Array.from({length: LENGTH}, (_, n) => n % 256)).toString('latin1');
const control = '\0\u0001\n\u001f'.repeat(LENGTH / 4);

describe('the stored form of a value', () => {
  it('is at most twice as long as JSON, in bytes, and is read as the bytes it was', () => {
    for (const value of [everyByte, control, '\0'.repeat(LENGTH)]) {
      const stored = storedForm(value);
      expect(stored).to.have.length(LENGTH);
      expect(Buffer.byteLength(JSON.stringify(JSON.stringify(stored)))).to.be.below(2.1 * LENGTH);
      expect(bytesOf(stored) === value).to.equal(true);
    }
  });

  it('is the value itself where that costs little: a short one, a text, JSON', () => {
    const json = '{"a": "b"}\r\n'.repeat(LENGTH / 10);
    for (const value of ['', '\0', '\0'.repeat(100), json]) {
      expect(storedForm(value) === value).to.equal(true);
    }
  });
});

describe('a value of control characters', () => {
  let server: FakeFrontEnd;
  const key = 'k';

  beforeEach(() => {
    server = new FakeFrontEnd();
    server.store = new FakeStore();
  });

  async function expectReply(words: readonly string[], reply: string): Promise<void> {
    const replied = await server.reply(...words);
    expect(replied === reply, `${words[0]}: ${replied.slice(0, 40)}`).to.equal(true);
  }

  const shown = (value: string): string => `$${value.length}\r\n${value}\r\n`;

  it('is answered byte for byte, whichever command has set it', async () => {
    await expectReply(['set', key, control], '+OK\r\n');
    expect(server.store!.perform({op: 'get', key}) === storedForm(control)).to.equal(true);
    await expectReply(['get', key], shown(control));
    await expectReply(['set', key, everyByte, 'get'], shown(control));
    await expectReply(['append', key, control], `:${2 * LENGTH}\r\n`);
    await expectReply(['get', key], shown(everyByte + control));
    await expectReply(['strlen', key], `:${2 * LENGTH}\r\n`);
    await expectReply(['setnx', 'other', control], ':1\r\n');
    await expectReply(['get', 'other'], shown(control));
  });

  it('that an older kit has stored as it came is the same value, added to or not', async () => {
    server.store!.perform({op: 'set', key, value: control});
    await expectReply(['get', key], shown(control));
    await expectReply(['append', key, control], `:${2 * LENGTH}\r\n`);
    await expectReply(['cas', key, control, 'x'], ':0\r\n');
    await expectReply(['cas', key, control + control, everyByte], ':1\r\n');
    await expectReply(['cas', key, everyByte, 'x'], ':1\r\n');
    await expectReply(['get', key], shown('x'));
    await expectReply(['cas', 'absent', control, 'x'], ':0\r\n');
  });

  it('is compared after all writes before it in a pipeline', async () => {
    server.store = undefined;
    server.send('set', key, control);
    server.send('cas', key, control, 'x');
    await server.replies();
    expect(server.questions.map(({operation}) => operation.op)).to.deep.equal(['set']);
  });
});
