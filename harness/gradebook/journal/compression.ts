/**
 * Compresses a JSON value into a text that fits into a journal's line.
 *
 * Promises: a text that was changed does not decompress, because it ends with a checksum.
 * Read next: packed-lines.ts; test-lists.ts.
 */
import zlib from 'node:zlib';

/**
 * A grading is too short to compress well alone, so the compressor starts with its usual words.
 * This text is part of schema 7. Any edit makes all stored journals unreadable.
 */
const DICTIONARY = Buffer.from([
  '"typeErrors":["skeleton/","typeErrorQuote":"","pastedCode":[{"isByPart":true,"isUnsure":true,',
  '"fixFirst":{"place":" (skeleton/","scenarios":[","otherPlaces":[","quote":"',
  '{"verdict":"not written","seedsRun":1,"seedsPassed":0,"reason":"not written yet: ',
  '{"verdict":"failed","seedsRun":1,"seedsPassed":0,"seedFailed":1,"cause":"rule","rule":"',
  '","form":"","reason":"","token":"","broke":["","cause":"fault","stoodIn":{"verdict":"',
  '"files":["commit.ts","compaction.ts","driver.ts","election.ts","framing.ts",',
  '"global-snapshots/snapshots.ts","kv-client.ts","kv-server.ts","kv-store.ts","log.ts",',
  '"mapreduce/coordinator.ts","mapreduce/worker.ts","network.ts","own-raft/raft.ts",',
  '"paxos/paxos.ts","persistence.ts","reads.ts","replication.ts","shards/lock.ts",',
  '"shards/mover.ts","shards/placement.ts","shards/shard-client.ts","shards/shard-server.ts",',
  '"states/explore.ts","states/traffic-light.ts","terms.ts","tests/log.test.ts","timing.ts",',
  '"transport.ts"],"sandbox":{"tier":1,"name":"own user, own namespaces, limits","isSecure":true},',
  '"labFiles":{"0":{"digest":"","writtenAt":"20.000Z","isWallTime":true},"1":{"digest":"',
  '"times":{"startedAt":"20Z","wallSeconds":,"known":{"',
  '"labs":[{"lab":1,"name":"","title":"The ","points":,"weights":{"public":.999999999999,',
  '.000000000000,"hidden":},"standIns":"judged","standIns":"not needed","checksum":"","runs":[[',
  ',{"verdict":"passed","seedsRun":1,"seedsPassed":1}],[',
].join(''));

export function compressJson(value: unknown): string {
  return zlib.deflateSync(JSON.stringify(value), {dictionary: DICTIONARY}).toString('base64');
}

/** @throws Error if the text is damaged. */
export function decompressJson(text: string): unknown {
  const bytes = zlib.inflateSync(Buffer.from(text, 'base64'), {dictionary: DICTIONARY});
  return JSON.parse(bytes.toString('utf8'));
}
