/** The list of what a server is given agrees with the boxes, Node.js, the types and the handout. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {
  BOX_GLOBALS, LANGUAGE_GLOBALS, MEMBERS_BY_OWNER, MODULES,
} from '../../../../harness/host/globals/allow-list';
import {describeAllowedBuiltins} from '../../../../harness/host/globals/box-builtins';
import type {Json} from '../../../../harness/host/json';
import {listAdvisedNames} from '../../../../harness/host/globals/refusals';
import {root} from '../../../../harness/host/register.js';
import {checkTypes} from '../../../../harness/scenario/errors/type-check';
import {writeFiles} from '../broken-subject';
import {LANGUAGE_MEMBERS, listRealMembers} from '../real-names';
import {StudentBoxes} from '../student-boxes';
import {Hosts} from '../three-hosts';

const GLOBALS = [...LANGUAGE_GLOBALS, ...BOX_GLOBALS];
const MEMBERS: Readonly<Record<string, readonly string[]>> = MEMBERS_BY_OWNER;
const IMPORTS = `
  import assert from 'node:assert';
  import strict from 'node:assert/strict';
  import * as buffer from 'node:buffer';
  import events, {EventEmitter} from 'node:events';
  import * as timers from 'node:timers/promises';
  import * as util from 'node:util';`;
/** Each expression leads to an object that has this owner's members. */
const OWNERS_BY_EXPRESSION: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    Object.keys(MEMBERS).map(owner => [owner.replace('/promises', ''), owner] as const)),
  'strict': 'assert', 'assert.strict': 'assert', 'EventEmitter': 'events',
};
const OWNERS = `{${Object.keys(OWNERS_BY_EXPRESSION).map(text => `'${text}': ${text}`).join()}}`;
const TIMERS =
  {'NodeJS.Timeout': 'setTimeout(() => 0)', 'NodeJS.Immediate': 'setImmediate(() => 0)'};

const PROGRAM = `${IMPORTS}
  const isGiven = read => {
    try { const value = read(); value?.anything; return value !== undefined; }
    catch (error) { if (error.name === 'ForbiddenName') return false; throw error; }
  };
  const owners = {...${OWNERS}, globalThis};
  export const pick = (_context, owner, names) =>
    names.filter(name => isGiven(() => owners[owner][name]));
  export const pickBare = () => Object.entries({${Object.getOwnPropertyNames(globalThis)
    .filter(name => /^[A-Za-z]\w*$/.test(name) && name !== 'eval')
    .map(name => `${name}: () => ${name}`).join()}})
    .filter(([, read]) => isGiven(read)).map(([name]) => name);
  export const listLanguage = () => ${LANGUAGE_MEMBERS};
  const listAll = object => object === Object.prototype ? []
    : [...Object.getOwnPropertyNames(object), ...listAll(Object.getPrototypeOf(object))];
  export const listStandIns = () => ({
    'typeof performance': listAll(performance), 'typeof crypto': listAll(crypto),
    'typeof console': listAll(console), 'typeof Math': listAll(Math), 'typeof Date': listAll(Date),
    'Date': listAll(new Date()), 'typeof timers.scheduler': listAll(timers.scheduler),
    ${Object.entries(TIMERS).map(([type, made]) => `'${type}': listAll(${made})`).join()},
  });`;

/** TypeScript declares none of these on purpose, although every runtime has them. */
const UNTYPED = /\.(__\w+__|constructor|prototype)$|Error\.\w+$|\.prototype\.(get|set)Year$|GMT/;

describe('the list of what a server is given', () => {
  const hosts = new Hosts();
  let ask: (method: string, ...values: Json[]) => Promise<unknown>;
  before(() => {
    const boxes = new StudentBoxes({host: hosts.inProcess, id: 'given-names', text: PROGRAM});
    ask = (method, ...values) => boxes.call('S1', method, ...values);
  });
  after(() => hosts.close());

  it('has all the globals of this Node.js that get through', async () => {
    const listed = GLOBALS.filter(name => name !== 'undefined');
    const real = Object.getOwnPropertyNames(globalThis);

    expect(await ask('pickBare')).to.have.members(listed);
    expect(await ask('pick', 'globalThis', real)).to.have.members(listed);
  });

  for (const [expression, owner] of Object.entries(OWNERS_BY_EXPRESSION)) {
    it(`has all the members of ${expression} that get through`, async () => {
      const names = new Set([...listRealMembers(owner), ...MEMBERS[owner]!]);

      expect(await ask('pick', expression, [...names])).to.have.members(MEMBERS[owner]!);
    });
  }

  it('has no name that is also refused', () => {
    const both = [undefined, ...Object.keys(MEMBERS)].flatMap(owner => listAdvisedNames(owner)
      .filter(name => (owner === undefined ? GLOBALS : MEMBERS[owner]!).includes(name)));

    expect(both).to.deep.equal([]);
  });

  it('gives no type error, and each stand-in has the members of its type', async () => {
    const language = (await ask('listLanguage') as string[])
      .filter(name => !UNTYPED.test(name) && !/toTemporalInstant|stringLength/.test(name));
    const standIns = await ask('listStandIns') as Record<string, string[]>;
    const lines = [
      ...IMPORTS.split('\n'),
      ...GLOBALS.map(name => `void ${name};`),
      ...Object.entries(MEMBERS).flatMap(([owner, names]) =>
        names.map(name => `void ${owner.replace('/promises', '')}.${name};`)),
      ...language.map(name => `void ${name.replace(/\.([^.]+)$/, '["$1"]')};`),
      ...Object.entries(standIns).map(([type, names]) =>
        `(lacks: Exclude<keyof ${type}, symbol | '${names.join('\' | \'')}'>): never => lacks;`),
    ];
    const file = writeFiles('given-types', {'all.ts': lines.join('\n')})['all.ts']!;

    const errors = await checkTypes({folder: path.dirname(file), name: 'skeleton'});

    expect(errors.map(({line, text}) => `${lines[line - 1]!.slice(0, 60)} ${text}`))
      .to.deep.equal([]);
  });

  it('has the modules that lab 1 names when it refuses an import of a test', () => {
    expect(fs.readFileSync(path.join(root, 'tests/1-log/own-tests.ts'), 'utf8'))
      .to.include(`'${describeAllowedBuiltins()}'`);
  });

  describe('in the handout', () => {
    const [, section = ''] = /## What a server may use\n(.*?)\n- your own files/s
      .exec(fs.readFileSync(path.join(root, 'HANDOUT.md'), 'utf8')) ?? [];
    const [, language = [], ...items] = section.split('\n- ').map(item =>
      [...item.split(/\.\s/)[0]!.matchAll(/`([^`]+)`/g)].map(([, name]) => name!));

    it('excepts the parts of the language that a box lacks', () => {
      const ofLanguage = Object.getOwnPropertyNames(
        process.getBuiltinModule('node:vm').runInNewContext('globalThis'));
      const lacking = ofLanguage.filter(name => !GLOBALS.includes(name) && name !== 'WebAssembly');

      // Some builds of Node.js have no Temporal.
      expect(language).to.have.members([...new Set([...lacking, 'Temporal'])]);
    });

    it('names each other global, and each module', () => {
      const named = items.flatMap(names => (names[0]!.startsWith('node:') ? [names[0]!] : names));

      expect(named).to.have.members([
        ...BOX_GLOBALS.filter(name => !/^(global|performance|crypto|Math)/.test(name)),
        ...['performance', 'crypto']
          .flatMap(owner => MEMBERS[owner]!.map(one => `${owner}.${one}`)),
        'Math.random', '#raft', ...MODULES.map(name => `node:${name}`),
      ]);
    });

    for (const owner of ['events', 'util', 'buffer']) {
      it(`names the members of node:${owner}`, () => {
        expect(items.find(([first]) => first === `node:${owner}`)?.slice(1))
          .to.have.members(MEMBERS[owner]!);
      });
    }

    it('is not contradicted by the page for instructors', () => {
      const page = fs.readFileSync(path.join(root, 'docs/handing-out.md'), 'utf8');
      const [, examples = ''] = /refuses any other name, such as (.*?), and/s.exec(page) ?? [];
      const refused =
        [...listAdvisedNames(), ...listAdvisedNames('util').map(one => `util.${one}`)];

      expect(page).to.include('(../HANDOUT.md#what-a-server-may-use)');
      expect(refused).to.include.members(examples.replaceAll('`', '').split(' or '));
    });
  });
});
