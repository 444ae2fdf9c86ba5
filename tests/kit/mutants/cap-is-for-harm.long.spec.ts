/**
 * A lost key named __proto__ and a refused frame at the size limit bring no cap. Any other changed
 * message in the same test still does, and so does a misread stream.
 *
 * Read next: tests/1-log/lost-key.ts; tests/2-network/framing-script.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {protectedBy} from '../../../harness/scenario/protection';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import type {FailureParts} from '../../../harness/world/lab-failure';
import {layOver} from './lay-over';

/** An expression of the reference that a student might wrap in a copy. */
interface CopyPlace {
  readonly lab: number;
  readonly file: string;
  /** The code, with the expression between « and ». */
  readonly code: string;
  readonly failing: readonly string[];
  readonly passing?: readonly string[];
}

interface Change {
  readonly lab: number;
  readonly file: string;
  readonly edits: readonly {readonly find: string; readonly replace: string}[];
}

const IN_THE_LOG: CopyPlace = {
  lab: 1, file: 'log.ts', code: 'frozenJson(«entry.command»)',
  failing: ['commands', 'awkward-copies', 'keys-of-javascript'],
};
const IN_THE_NETWORK: CopyPlace = {
  lab: 2, file: 'network.ts', code: '«JSON.parse(packet.text)»',
  failing: ['any-json', 'awkward-copies'],
};
const IN_THE_DECODER: CopyPlace =
  {lab: 2, file: 'framing.ts', code: '«JSON.parse(text)»', failing: ['varied-streams']};
const IN_THE_LEADER: CopyPlace = {
  lab: 3, file: 'replication.ts', code: '«log.entriesFrom(firstIndex)»',
  failing: ['json'], passing: ['varied'],
};
const PLACES: readonly CopyPlace[] = [
  IN_THE_LOG, IN_THE_NETWORK, IN_THE_DECODER, IN_THE_LEADER,
  {lab: 2, file: 'framing.ts', code: 'JSON.stringify(«message»)', failing: ['varied-streams']},
  {...IN_THE_LEADER, lab: 4, failing: ['null-command']},
  {lab: 7, file: 'persistence.ts', code: '«log as LogRecord & Json»', failing: ['none-one-all']},
  {...IN_THE_LOG, lab: 7, failing: ['extreme-snapshots']},
  {lab: 7, file: 'transport.ts', code: 'encodeFrame(«message»)', failing: ['transport-varied']},
  {lab: 7, file: 'driver.ts', code: 'effect.to, «effect.message»', failing: ['slow-disk']},
];

/** Writes the usual deep copy. `mistake` is a further statement in its loop over the keys. */
function handWrittenCopy(mistake = ''): string {
  return `(function copy(value: any): any {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(copy);
    const result: any = {};
    for (const key in value) {
      ${mistake}
      result[key] = copy(value[key]);
    }
    return result;
  })`;
}

function wrapped({lab, file, code}: CopyPlace, ...functions: readonly string[]): Change {
  const opening = functions.map(text => `${text}(`).join('');
  const replace = code.replace('«', opening).replace('»', ')'.repeat(functions.length));
  return {lab, file, edits: [{find: code.replace(/[«»]/g, ''), replace}]};
}

describe('the safety cap', () => {
  const host = new InProcessHost();
  let runs = 0;
  after(() => host.close());

  async function findFailure(change: Change, name: string): Promise<FailureParts | undefined> {
    const subject =
      layOver({...change, id: `harm-${runs++}`, mistake: '', caughtBy: [name], says: /./});
    const definition = registry.find(findLab(String(change.lab)), name);
    const result = await resultOf(definition, {subject, host, explain: false});
    return result.verdict === 'passed' ? undefined : result.shown.failure?.parts;
  }

  async function findHarm(change: Change, name: string): Promise<string | undefined> {
    const parts = await findFailure(change, name);
    return parts && protectedBy(parts);
  }

  describe('spares a hand-written copy', () => {
    for (const place of PLACES) {
      it(`in ${place.file}, in ${place.failing.join(', ')}`, async () => {
        const copy = handWrittenCopy();
        // One copy leaves a replaced prototype behind, and a second one removes that trace.
        const changes = [wrapped(place, copy, copy)];
        if (place.lab <= 3) changes.push(wrapped(place, copy));
        for (const change of changes) {
          for (const name of place.failing) {
            const parts = (await findFailure(change, name))!;
            expect(parts.claim, name).to.include('lost a key named __proto__');
            expect(parts.hint).to.include('structuredClone');
            expect(protectedBy(parts)).to.equal('progress');
          }
          for (const name of place.passing ?? []) {
            expect(await findFailure(change, name), name).to.equal(undefined);
          }
        }
      });
    }
  });

  describe('applies to a hand-written copy that also loses', () => {
    const skipsToString = handWrittenCopy('if (key === \'toString\') continue;');
    const skipsNoop = handWrittenCopy('if (key === \'noop\') continue;');
    const stopsAtTheKey = handWrittenCopy('if (key === \'__proto__\') break;');

    it('another key of the same value', async () => {
      for (const name of IN_THE_LOG.failing) {
        expect(await findHarm(wrapped(IN_THE_LOG, skipsToString), name), name).to.equal('data');
      }
      expect(await findHarm(wrapped(IN_THE_NETWORK, skipsToString), 'awkward-copies'))
        .to.equal('data');
    });

    it('a key of a later value', async () => {
      for (const place of [IN_THE_LOG, IN_THE_DECODER, IN_THE_LEADER]) {
        expect(await findHarm(wrapped(place, skipsNoop), place.failing[0]!), place.file)
          .to.equal('data');
      }
    });

    it('the keys that follow __proto__', async () => {
      expect(await findHarm(wrapped(IN_THE_LOG, stopsAtTheKey), 'commands')).to.equal('data');
    });
  });

  describe('and a frame at the size limit', () => {
    const CHECK = 'bytes > this.limits.frameBytesMax';
    const refusing = (replace: string, ...more: Change['edits']): Change =>
      ({lab: 2, file: 'framing.ts', edits: [{find: CHECK, replace}, ...more]});

    it('spares a decoder that only refuses it', async () => {
      expect(await findHarm(refusing(CHECK.replace('>', '>=')), 'chunk-9')).to.equal('progress');
      for (const name of ['chunk-9', 'oversize-split-1']) {
        expect(await findHarm(refusing(`4 + ${CHECK}`), name), name).to.equal('progress');
      }
    });

    it('spares a decoder that loses the next frame too', async () => {
      const skipsTooMuch = {find: 'this.bytesToSkip = bytes;', replace: 'this.bytesToSkip = 1e6;'};
      expect(await findHarm(refusing(CHECK.replace('>', '>='), skipsTooMuch), 'chunk-9'))
        .to.equal('progress');
    });

    it('applies to a decoder that loses its place in the stream', async () => {
      const skipsNothing = {find: 'this.bytesToSkip = bytes;', replace: ''};
      expect(await findHarm(refusing(CHECK.replace('>', '>='), skipsNothing), 'chunk-9'))
        .to.equal('data');
    });
  });

  describe('in a report of lab 2', () => {
    it('comes with the first message that differs', async () => {
      const copy = handWrittenCopy('if (key === \'then\') continue;');
      const parts = (await findFailure(wrapped(IN_THE_NETWORK, copy, copy), 'any-json'))!;
      expect(parts.rule).to.equal('network-takes-any-json');
      expect(parts.facts?.map(fact => fact.what)).to.deep.equal([
        'received 73 messages, and number 21 has no message.then',
        'S2 receives 73 messages, and number 21 has message.then = 24',
      ]);
    });
  });
});
