/**
 * Lab 13's tests import this file. Its stage is Raft's, with voters that can change.
 *
 * Read next: member-cluster.ts for the verbs; change-rules.ts for the new rules.
 */
import type {MemberSettings} from '../../guests/members/contract';
import {wordsOf} from '../../scenario/language';
import type {ServerRow} from '../../scenario/outcome';
import type {Ground, Protocol, Stage} from '../../scenario/protocol';
import {raft} from '../raft';
import {boxNames} from '../raft/options';
import type {RaftOptions, RaftVerbs} from '../raft/options';
import {setStageOn} from '../raft/stage';
import {isUpToDate} from '../raft/stories/could-win';
import {REPLACED_FUNCTIONS, adviseOnMembers} from './advice';
import {changeRules, snapshotRule} from './change-rules';
import {configurationShapes, findConfiguration, isMemberMessage} from './configurations';
import {MemberCluster} from './member-cluster';
import {notation, withMembers} from './notation';

export type {MemberCluster};

export interface MemberOptions extends RaftOptions, Pick<MemberSettings, 'upTo'> {
  /** This counts all machines, members or not. */
  readonly servers: number;
  /** The first machines vote at the start. The default is all of them. */
  readonly voters?: number;
  /** True turns off the rules about changes, so that a story goes on until data is lost. */
  readonly waitsForHarm?: boolean;
}

export type MemberVerbs = RaftVerbs & {readonly cluster: MemberCluster};

const protocol: Protocol<MemberOptions, MemberVerbs> = {
  notation, advise: adviseOnMembers, replacedFunctions: REPLACED_FUNCTIONS,
  calls: [
    {method: 'submit', example: '{"command":"tea"}'},
    {method: 'change', example: '{"kind":"add","id":"S4"}'},
    {method: 'transfer', example: '{"target":"S2"}'},
  ],
  usesEarlierLabs: () => true,
  settingsOf: options => {
    const {servers, voters = servers, upTo} = options;
    return {...raft.settingsOf?.(options), voters: boxNames('S', voters), upTo};
  },
  setStage,
};

function setStage(ground: Ground, options: MemberOptions): Stage<MemberVerbs> {
  const firstVoters = boxNames('S', options.voters ?? options.servers);
  const isJudged = ground.isUnjudged !== true && options.waitsForHarm !== true;
  const {ownActs: _raftActs, ...stage} = setStageOn(ground, options, {
    program: 'members/server.ts',
    extension: {
      findVoters: log => findConfiguration(log, firstVoters).voters, isOwnMessage: isMemberMessage,
    },
    firstChecks: [
      configurationShapes(boxNames('S', options.servers)),
      ...isJudged ? [changeRules(firstVoters), snapshotRule(firstVoters)] : [],
    ],
    createCluster: parts => new MemberCluster(parts, firstVoters),
  });
  const {cluster} = stage.verbs;
  const rows = (): ServerRow[] => {
    const {id: newest} = cluster.servers.map(id => cluster.view(id))
      .reduce((best, view) => (isUpToDate(view, best) ? view : best));
    const members = cluster.configurationOf(newest);
    return stage.rows().map(row => withMembers(row, cluster.configurationOf(row.id), members));
  };
  return {...stage, rows};
}

export const {scenario, table} = wordsOf(protocol);
