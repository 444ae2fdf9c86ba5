/** What one line to the process of the servers carries. */
import {expect} from 'chai';
import type {BoxInput, BoxSpec} from '../../../../harness/host/box';
import {InputLines} from '../../../../harness/host/process/input-line';

const modules: BoxSpec['modules'] = {'#solution/log': {file: '/log.ts', shownAs: 'log.ts'}};

const received = (message: string): BoxInput =>
  ({box: 1, input: {kind: 'receive', nowMs: 5, from: 'S2', message}});

const booted = (id: string): BoxInput => ({
  box: 1, spec: {id, program: '/server.ts', modules},
  input: {
    kind: 'boot', nowMs: 0, servers: [id], settings: '{}', seed: 1, incarnation: 0, disk: ['[1]'],
  },
});

describe('a line of inputs', () => {
  it('has messages and arguments as they are, not as text within text', () => {
    const lines = new InputLines();
    const text = '{"type":"KvRequest","value":"\\"\\u2028\\n"}';
    const call: BoxInput = {
      box: 2, input: {kind: 'call', nowMs: 5, callId: 3, method: 'submit', arguments: text},
    };
    const line = lines.lineOf([4, 7], [received(text), call]);
    const {length} = text;

    expect(line.split(text)).to.have.length(3);
    expect(JSON.parse(line)).to.deep.equal({drop: [4, 7], inputs: [
      {box: 1, input: {kind: 'receive', nowMs: 5, from: 'S2', length, message: JSON.parse(text)}},
      {box: 2, input: {
        kind: 'call', nowMs: 5, callId: 3, method: 'submit', length, arguments: JSON.parse(text),
      }},
    ]});
  });

  it('is one line, also where a process wrote its messages over several', () => {
    const line = new InputLines().lineOf([], [received('{\n"term":\r\n1}')]);

    expect(line).not.to.include('\n');
    expect(JSON.parse(line)).to.have.nested.property('inputs[0].input.message.term', 1);
  });

  it('names an import table in full once, and then by its number', () => {
    const lines = new InputLines();
    const first = lines.lineOf([], [booted('S1'), booted('S2')]);
    const second = lines.lineOf([], [booted('S1')]);

    expect(first.split('/log.ts')).to.have.length(2);
    expect(JSON.parse(first)).to.deep.include({tables: [modules]});
    expect(second).not.to.include('/log.ts');
    expect(JSON.parse(second)).to.have.nested.property('inputs[0].spec.modules', 0);
  });
});
