/**
 * Checks that the kit names each line that it has skipped, with the command that forces it.
 *
 * Read next: trial-stories.ts.
 */
import {expect} from 'chai';
import type {Line} from '../laws/line-model';
import {idOf} from './event-files';
import type {LineDesk} from './line-desk';

const FORCING_COMMANDS = /(?<=the list says .*: course adjust )s\d+/g;

/** A list's skips are in what its command has printed. No other student may be among them. */
export function expectListSkips(printed: string, skipped: readonly Line[]): void {
  expect(printed.match(FORCING_COMMANDS) ?? [], `the skipped lines\n${printed}`)
    .to.have.members(skipped.map(({who}) => idOf(who)));
}

/** A roster's skips are in an item, which may also have those of earlier rosters. */
export async function expectRosterSkips(desk: LineDesk, skipped: readonly Line[]): Promise<void> {
  if (skipped.length === 0) return;
  const item = await desk.run('status', 'old-time');
  for (const {who} of skipped) expect(item).to.include(`(${idOf(who)})`).and.include('--at');
}
