/**
 * Raft as a protocol: what labs 1 to 7 are about.
 *
 * Read next: options.ts, what a scenario says of it; stage.ts, who runs.
 */
import type {OwnStories, Protocol} from '../../scenario/protocol';
import {raftNotation} from './notation';
import {serviceOf, settingsWith} from './options';
import type {RaftOptions, RaftVerbs} from './options';
import {raftStories} from './stories/own-stories';

type Asked = RaftOptions & {readonly module?: string};

export const raft: Protocol<Asked, RaftVerbs> & {readonly stories: OwnStories<RaftOptions>} = {
  notation: raftNotation, section: '§2', stories: raftStories,
  hasServers: ({servers}) => servers !== undefined,
  settingsOf: options => {
    const {servers, module, snapshotEvery, snapshotBytes, requestTimeoutMs} = options;
    if (servers === undefined && module !== undefined) return {};
    return {
      ...settingsWith(options), service: serviceOf(options), snapshotEvery, snapshotBytes,
      requestTimeoutMs,
    };
  },
  searched: (options, part) => {
    // Most scenarios search nothing.
    const {searchedRaft} =
      require('./stories/searched-raft') as typeof import('./stories/searched-raft');
    return searchedRaft(options, part);
  },
  setStage: (...values) => {
    // Commands that only write reports run no cluster.
    const {setRaftStage} = require('./stage') as typeof import('./stage');
    return setRaftStage(...values);
  },
};

export type {RaftOptions, RaftVerbs} from './options';
