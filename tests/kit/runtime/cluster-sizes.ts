/**
 * Tests of real clusters are small by default, since each server's process costs a CPU second.
 * `CLUSTERS=full` runs them at their full size.
 */

export const IS_FULL_SIZE = process.env['CLUSTERS'] === 'full';

/** The servers of a cluster or a group, in tests whose claim does not depend on replication. */
export const FEW_SERVERS = IS_FULL_SIZE ? 3 : 1;
