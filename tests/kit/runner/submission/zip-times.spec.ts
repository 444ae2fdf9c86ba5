/** The time of a file in a zip, as the programs of each system write it. */
import {expect} from 'chai';
import {zipSync} from 'fflate';
import {zipEntries} from '../../../../harness/runner/submission/intake/zip-entries';

type ExtraFields = Record<number, Uint8Array>;

/** A student in California saves a file at 23:30. */
const WALL_TIME = new Date(2026, 10, 3, 23, 30);
const WALL_TIME_AS_UTC = '2026-11-03T23:30:00.000Z';
const EXACT_TIME = '2026-11-04T07:30:00.000Z';
const EXACT_SECONDS = Date.parse(EXACT_TIME) / 1000;
const SECONDS_FROM_1601_TO_1970 = 11_644_473_600;

function words(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  values.forEach((value, index) => bytes.writeUInt32LE(value, 4 * index));
  return bytes;
}

function extendedField(seconds: number): ExtraFields {
  return {0x5455: Buffer.concat([Buffer.of(1), words(seconds)])};
}

function ntfsField(seconds: number): ExtraFields {
  const times = Buffer.alloc(24);
  times.writeBigUInt64LE(BigInt(seconds + SECONDS_FROM_1601_TO_1970) * 10_000_000n);
  return {0x000a: Buffer.concat([words(0), Buffer.of(1, 0, 24, 0), times])};
}

const WITH_EXACT_TIME: Readonly<Record<string, ExtraFields>> = {
  'the extended timestamp of Info-ZIP': extendedField(EXACT_SECONDS),
  'the Unix field of macOS': {0x5855: words(1, EXACT_SECONDS)},
  'the Unix field of PKWARE': {0x000d: words(1, EXACT_SECONDS, 0)},
  'the NTFS field of Windows': ntfsField(EXACT_SECONDS),
  'one field beside an empty one': {...ntfsField(0), 0x5855: words(1, EXACT_SECONDS)},
};

const WITHOUT_EXACT_TIME: Readonly<Record<string, ExtraFields>> = {
  'no extra field': {},
  'an extended timestamp without a time': {0x5455: Buffer.of(0)},
  'an extended timestamp of zero': extendedField(0),
  'an NTFS field without times': {0x000a: words(0)},
  'an NTFS time of zero': ntfsField(-SECONDS_FROM_1601_TO_1970),
  'a Unix field that is cut short': {0x5855: words(EXACT_SECONDS)},
};

async function readTimes(extra: ExtraFields): Promise<readonly object[]> {
  const zip = zipSync({'log.ts': [Buffer.from('// log'), {mtime: WALL_TIME, extra}]});
  const times: object[] = [];
  for await (const {modifiedAt, isWallTime} of zipEntries(zip, 1)) {
    times.push({time: modifiedAt.toISOString(), isWallTime});
  }
  return times;
}

describe('the time of a file in a zip', () => {
  for (const [source, extra] of Object.entries(WITH_EXACT_TIME)) {
    it(`is exact with ${source}`, async () => {
      expect(await readTimes(extra)).to.deep.equal([{time: EXACT_TIME, isWallTime: false}]);
    });
  }

  for (const [source, extra] of Object.entries(WITHOUT_EXACT_TIME)) {
    it(`is the wall time with ${source}`, async () => {
      expect(await readTimes(extra)).to.deep.equal([{time: WALL_TIME_AS_UTC, isWallTime: true}]);
    });
  }
});
