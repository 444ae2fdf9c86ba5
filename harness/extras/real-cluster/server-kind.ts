/**
 * A kind of servers has its own program in the box, its own modules, and its own front end.
 *
 * Each server runs lab 7's store, unless the cluster names a module that makes another kind.
 * Read next: server-process.ts, which has all that they share.
 */
import path from 'node:path';
import type {BoxSpec} from '../../host/box';
import type {Json} from '../../raft/messages';
import {findSubject, modulesOfProcess} from '../../scenario/subject';
import {RespFrontEnd} from './redis/front-end';
import type {FrontEndParts} from './redis/front-end';
import type {ServerOptions} from './server-options';

export interface KindsFrontEndParts extends FrontEndParts {
  /** Its service understands whatever its front end asks. */
  request(callId: number, operation: Json): void;
  /** Calls the program in the box. The answer goes to the front end's `answered`. */
  call(callId: number, method: string, given: Json): void;
}

export interface ServerKind {
  readonly program: string;
  readonly modules: BoxSpec['modules'];
  /** Added to those that every server has. */
  readonly settings: Readonly<Record<string, Json>>;
  frontEnd(parts: KindsFrontEndParts): RespFrontEnd;
  /** The command that started the cluster has news for this kind of server. */
  hear(news: Json): void;
}

/** The module of a kind exports it as `makeKind`. `tell` takes news to the command. */
export type MakeKind =
  (options: ServerOptions, given: Json, tell: (news: Json) => void) => ServerKind;

export function makeServerKind(options: ServerOptions, tell: (news: Json) => void): ServerKind {
  if (options.kind === undefined) return makeStoreKind(options.subject);
  const {makeKind} = require(options.kind.file) as {readonly makeKind: MakeKind};
  return makeKind(options, options.kind.given, tell);
}

/** There is no news for a store. */
function makeStoreKind(subject: string): ServerKind {
  return {
    program: path.join(__dirname, 'redis/counting-program.ts'),
    modules: modulesOfProcess(findSubject(subject)),
    settings: {},
    frontEnd: parts => new RespFrontEnd(parts),
    hear: () => undefined,
  };
}
