/**
 * Inputs as one line of JSON for the process of the servers.
 *
 * Promises: what is JSON text already (messages, arguments of calls) is in the line as it is, so
 * that neither side makes or reads it twice. An import table, which thousands of boots share, goes
 * once to each process, and then by its number.
 * Read next: process-guest.ts, which reads it.
 */
import type {BoxInput, BoxSpec, Input} from '../box';
import {AFRESH} from '../realm';

type Modules = BoxSpec['modules'];

export class InputLines {
  /** Import tables that the other side has, by what they are here. */
  private readonly tables = new Map<Modules, number>();

  /**
   * @param drop boxes to forget before the inputs are given.
   * @param isAfresh whether the boxes are of the fresh realm; see fresh-realm.ts.
   */
  lineOf(drop: readonly number[], inputs: readonly BoxInput[], isAfresh = false): string {
    const newTables: Modules[] = [];
    const texts = inputs.map(({box, input, spec, leftOut, passedLimitMs}) => {
      const without = leftOut === undefined ? '' : `"leftOut":${leftOut},`;
      const slow = passedLimitMs === undefined ? '' : `"passedLimitMs":${passedLimitMs},`;
      const head = `{"box":${box},${without}${slow}"input":${textOf(input)}`;
      return spec === undefined ? `${head}}` : `${head},"spec":${this.specText(spec, newTables)}}`;
    });
    const tables = newTables.length === 0 ? '' : `"tables":${JSON.stringify(newTables)},`;
    const head = isAfresh ? AFRESH : '{';
    const line = `${head}"drop":[${drop.join()}],${tables}"inputs":[${texts.join()}]}`;
    // JSON text may have a line break between two values, where a space says as much.
    return line.includes('\n') ? line.replaceAll('\n', ' ') : line;
  }

  /** The other side runs these inputs without a watchdog, and answers with no effects. */
  replayLineOf(inputs: readonly BoxInput[], isAfresh: boolean): string {
    return `${this.lineOf([], inputs, isAfresh).slice(0, -1)},"isReplay":true}`;
  }

  private specText(spec: BoxSpec, newTables: Modules[]): string {
    const {modules} = spec;
    let table = this.tables.get(modules);
    if (table === undefined) {
      this.tables.set(modules, table = this.tables.size);
      newTables.push(modules);
    }
    return JSON.stringify({...spec, modules: table});
  }
}

function textOf(input: Input): string {
  switch (input.kind) {
    case 'receive':
      return `{"kind":"receive","nowMs":${input.nowMs},"from":${JSON.stringify(input.from)},` +
        `"length":${input.message.length},"message":${input.message}}`;
    case 'call':
      return `{"kind":"call","nowMs":${input.nowMs},"callId":${input.callId},` +
        `"method":${JSON.stringify(input.method)},"length":${input.arguments.length},` +
        `"arguments":${input.arguments}}`;
    default:
      return JSON.stringify(input);
  }
}
