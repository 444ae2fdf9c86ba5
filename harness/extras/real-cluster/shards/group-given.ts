/**
 * Data that pass between the box of a group's server and its process.
 *
 * Read next: group-service.ts, inside; group-kind.ts, outside.
 */
import type {Configuration, Configurations} from '../../../guests/shards/messages';

/** In the settings of the box. */
export type GroupGiven = {
  readonly id: string;
  /** The configuration in which the cluster began. */
  readonly first: Configuration;
  readonly hasRegister: boolean;
};

/** The register, as the first group has it. */
export type StoredConfigurations = {
  readonly value: Configurations;
  readonly version: number;
  readonly sinceMs: number;
};

/** From the box to its process, whenever the register has changed. */
export const CHANGED = 'flotilla:configurations-changed';

/** On the way of a client's request. */
export type GroupRequest = {
  readonly op: 'question'; readonly key: ''; readonly text: string; readonly atMs: number;
};
