/** All that a server may use gives the same values and errors under Deno as on Node.js. */
import {expect} from 'chai';
import type {BoxInput} from '../../../../harness/host/box';
import {findDeno} from '../../../../harness/grade/sandbox/deno';
import {skipBecause} from '../../skip';
import {ALLOWED_CODE} from './allowed-code';
import {ShutIn} from './shut-in';

const EXPRESSIONS = Object.values(ALLOWED_CODE).flat();

/** An error is compared by its name and its code. Its message differs between versions too. */
const PROGRAM = `
  import assert = require('node:assert');
  import buffer = require('node:buffer');
  import events = require('node:events');
  import timers = require('node:timers/promises');
  import util = require('node:util');
  const bytes = (...values) => new Uint8Array(values);
  const rows = [${EXPRESSIONS.map(expression => `async () => ${expression}`).join(',\n')}];
  const show = value => util.inspect(value, {depth: 9, breakLength: Infinity});
  export const boot = context => ({
    call(row) {
      rows[row]()
        .then(show, error => \`throws \${error.name} \${error.code} \${error instanceof Error}\`)
        .then(text => context.result(row, text));
    },
  });`;

async function evaluateAll(context: Mocha.Context, usesDeno: boolean): Promise<readonly string[]> {
  const shutIn = await ShutIn.start(context, {atMost: 4, usesDeno});
  try {
    expect(shutIn.sandbox.report.wall !== undefined).to.equal(usesDeno);
    const stage = await shutIn.stageOf({});
    const source = stage.add('program.ts', PROGRAM);
    await stage.compile();
    const host = stage.newHost();
    const batch = EXPRESSIONS.flatMap((_expression, callId): BoxInput[] => {
      const box = host.newBox();
      const spec = {id: 'S1', program: source.file, modules: {'#solution/program': source}};
      const boot = {nowMs: 0, servers: [], settings: '{}', seed: 1, incarnation: 0, disk: []};
      return [
        {box, spec, input: {kind: 'boot', ...boot}},
        {box, input: {kind: 'call', nowMs: 0, callId, method: '', arguments: '[]'}},
      ];
    });
    const results = (await host.step(batch)).flat()
      .filter(({kind}) => kind === 'result' || kind === 'fault');
    return results
      .map(effect => (effect.kind === 'result' ? effect.value : JSON.stringify(effect)));
  } finally {
    await shutIn.close();
  }
}

describe('code that the handout allows', () => {
  let underDeno: readonly string[];
  let onNode: readonly string[];

  before(async function evaluate() {
    if (findDeno() === undefined) skipBecause(this, 'needs Deno');
    underDeno = await evaluateAll(this, true);
    onNode = await evaluateAll(this, false);
  });

  it('gives a value or throws in each row', () => {
    expect(onNode).to.have.length(EXPRESSIONS.length);
    expect(onNode.filter(result => /^\{|throws ReferenceError/.test(result))).to.deep.equal([]);
  });

  for (const [topic, expressions] of Object.entries(ALLOWED_CODE)) {
    it(`does the same under Deno as on Node.js: ${topic}`, () => {
      const differences = expressions.flatMap(expression => {
        const row = EXPRESSIONS.indexOf(expression);
        if (underDeno[row] === onNode[row]) return [];
        return [`${expression}\n  Node.js: ${onNode[row]}\n  Deno: ${underDeno[row]}`];
      });
      expect(differences.length, differences.join('\n')).to.equal(0);
    });
  }
});
