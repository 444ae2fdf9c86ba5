/** The lines between the servers of lab 12, however TCP cuts them. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {once} from 'node:events';
import net from 'node:net';
import {LineLinks} from '../../../../../harness/extras/real-cluster/map-servers/line-links';

const ADDRESS = {host: '127.0.0.1', port: 1, serverPort: 1};

async function hear(pieces: readonly Buffer[]): Promise<{heard: string[]; isClosed: boolean}> {
  const heard: string[] = [];
  const socket = new net.Socket();
  new LineLinks({
    self: 'S1', addresses: {S1: ADDRESS, S2: ADDRESS}, clusterId: 'c0ffee',
    status: {
      ledTerm: undefined, lost: () => undefined,
      heard: (sender, term) => heard.push(`${sender} leads ${term}`),
    },
    deliver: (_from, message) => heard.push(message),
  }).accept(socket);
  let isClosed = false;
  socket.on('data', () => { isClosed = socket.destroyed; });
  for (const piece of [...pieces, null]) socket.push(piece);
  await Promise.race([once(socket, 'end'), once(socket, 'close')]);
  return {heard, isClosed};
}

describe('the links between servers of lab 12', () => {
  const message = JSON.stringify({type: 'A b', text: 'ü\u2028\u{1f6a2}\n'});
  const bytes = Buffer.from(`c0ffee S2 7 ${message}\nc0ffee S2 - {}\nc0ffee S2 - {"torn`);

  it('deliver whole messages, wherever the bytes are cut', () =>
    fc.assert(fc.property(fc.array(fc.nat(bytes.length)), async cuts => {
      const ends = [...cuts.toSorted((a, b) => a - b), bytes.length];
      const pieces = ends.map((end, n) => bytes.subarray(ends[n - 1] ?? 0, end));
      expect(await hear(pieces)).to.deep.equal(
        {heard: ['S2 leads 7', message, 'S2 leads undefined', '{}'], isClosed: false});
    }), {seed: 1, numRuns: 50}));

  const strangers = [
    'POST / HTTP/1.1\r\n\r\nc0ffee S2 - {}\n', '*1\r\n$4\r\nPING\r\n', 'decade S2 - {}\n',
    'c0ffee S9 - {}\n', 'c0ffee __proto__ - {}\n', '\u0016\u0003 and no line end',
  ];
  for (const text of strangers) {
    it(`close a connection that sends ${JSON.stringify(text)}`, async () => {
      expect(await hear([Buffer.from(text)])).to.deep.equal({heard: [], isClosed: true});
    });
  }
});
