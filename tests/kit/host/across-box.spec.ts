/** The compiler lets plain data cross a box without a cast, and refuses everything else. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../../../harness/host/folders.js';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {typeErrorsIn} from '../compatibility/type-errors';

const DECLARATIONS = [
  'import type {Guest, GuestContext, Program} from \'../../harness/host/guest\';',
  'import {acrossBox, type Json} from \'../../harness/host/json\';',
  'interface Order { to?: string; note?: string | undefined; parts: Order[]; more: Json }',
  'interface Lookup { orders: Map<string, Order> }',
  'declare const order: Order, lookup: Lookup, json: Json, fields: Record<string, unknown>;',
  'declare const typed: GuestContext<Order, {count: number}, Order>, untyped: GuestContext;',
];
const ACCEPTED = [
  'acrossBox(order) satisfies Json;', 'acrossBox([order, null] as const) satisfies Json;',
  'acrossBox<Order>(json).parts;', 'acrossBox<Order | null>(fields)?.to;',
  'typed.send(\'S1\', typed.disk[typed.settings.count]!);', 'untyped.send(\'S1\', order);',
  '({receive: (_from, {parts}) => void parts.length, call() {}}) satisfies Guest<Order>;',
  '({boot: (): Guest => ({receive(_from, _message: Json) {}, call() {}})}) satisfies Program;',
];
const REFUSED = [
  'acrossBox(lookup);', 'acrossBox<Lookup>(json);', 'acrossBox({at: new Date(0)});',
  'acrossBox({run: () => 1});', 'acrossBox([undefined]);', 'acrossBox(1n);', 'acrossBox(fields);',
  'acrossBox<Order>(lookup);', 'export const guessed: Order = acrossBox(json);',
  'typed.send(\'S1\', {type: \'Other\'});', 'typed.settings.other;',
];

describe('types across a box', () => {
  it('take interfaces of plain data, and nothing that JSON cannot carry', () => {
    fs.mkdirSync(buildFolder, {recursive: true});
    const folder = fs.mkdtempSync(path.join(buildFolder, 'across-box-'));
    const lines = [...DECLARATIONS, ...ACCEPTED, ...REFUSED];
    try {
      fs.writeFileSync(path.join(folder, 'trial.ts'), lines.join('\n'));
      fs.writeFileSync(path.join(folder, 'tsconfig.json'), JSON.stringify({
        extends: path.join(root, 'tsconfig.json'), compilerOptions: {types: []},
        include: ['trial.ts'], exclude: [],
      }));
      const refused = typeErrorsIn(folder)
        .map(error => lines[Number(/trial\.ts\((\d+),/.exec(error)?.[1]) - 1] ?? error);
      expect(refused).to.deep.equal(REFUSED);
    } finally {
      removeFolder(folder);
    }
  });
});
