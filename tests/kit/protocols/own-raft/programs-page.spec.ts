/** The protocol's page shows every input and every effect, as the kit writes and reads them. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {EFFECT_TYPES} from '../../../../harness/scenario/programs/wire';
import {expectSameDialogue} from '../../compatibility/manual/json-examples';

const INPUT_TYPES = ['hello', 'boot', 'receive', 'timer', 'start', 'snapshot', 'end'];

describe('the page of lab 12\'s protocol', () => {
  const page = fs.readFileSync(path.join(root, 'labs/12-own-raft/programs.md'), 'utf8');
  const lines = page.split(/\r?\n/).filter(line => /^[→←] /.test(line));

  function listShown<Shape>(arrow: string): readonly Shape[] {
    return lines.filter(line => line.startsWith(arrow))
      .map(line => JSON.parse(line.slice(2)) as Shape);
  }

  it('has an example of every input', () => {
    const types = listShown<{type: string}>('→').map(({type}) => type);
    expect([...new Set(types)]).to.have.members(INPUT_TYPES);
  });

  it('has an example of every effect', () => {
    const types = listShown<{effects?: {type: string}[]}>('←')
      .flatMap(({effects = []}) => effects.map(({type}) => type));
    expect([...new Set(types)]).to.have.members(EFFECT_TYPES);
  });

  it('shows them as the kit writes and reads them', () => {
    expectSameDialogue(lines.join('\n'));
  });
});
