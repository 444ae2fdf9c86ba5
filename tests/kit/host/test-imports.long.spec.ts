/** A name that a test uses is found if its helper does not export it. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {findMissingName} from '../../../harness/host/test-imports.js';
import {allLabs} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {nameTestCode} from '../../../harness/scenario/errors/test-error';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../harness/system/write-files';

const REMOVED = JSON.stringify(path.join(root, 'harness/feedback/diagnosis/trials/repair-search'));
const ROWS: readonly (readonly [code: string, missing?: string])[] = [
  ['import {GONE} from "./helper"; // comment\nvoid GONE;', 'GONE'],
  ['import gone from "./helper"; void gone;', 'default'],
  ['import * as h from "./helper"; void [...h.GONE ?? []];', 'GONE'],
  ['import {GONE} from "./relay"; void GONE;', 'GONE'],
  [`import {findRepair} from ${REMOVED}; void (() => findRepair);`, 'findRepair'],
  ['import {Rule} from "./helper"; export {Rule};'],
  ['import * as h from "./helper"; void [h.unset, "h.GONE"]; // h.GONE'],
  ['import * as h from "./helper"; if (typeof h.maybe === "function") h.maybe();'],
];

describe('a missing name in a test', () => {
  let folder = '';
  before(() => {
    folder = fs.realpathSync(makeTemporaryFolder('flotilla-names-'));
    writeFilesInto(folder, [
      ['helper.ts', 'export interface Rule {} export let unset;'],
      ['relay.ts', 'export {GONE} from "./helper";'],
      ...ROWS.map(([code], row) => [`${row}.ts`, code] as const),
    ]);
  });
  after(() => removeFolder(folder));

  for (const [row, [code, missing]] of ROWS.entries()) {
    it(`is ${missing ?? 'not found'} in row ${row}`, () => {
      const file = path.join(folder, `${row}.ts`);
      require(file);
      const found = findMissingName(file, other => (other.startsWith(folder) ? 'it' : undefined));
      expect(found?.split(',')[0], code).to.equal(missing && `it imports ${missing}`);
    });
  }

  it('is in no test of a lab', () => {
    const tests = allLabs()
      .flatMap(lab => [...registry.homeScenariosOf({lab}), ...registry.hiddenScenariosOf(lab)]);
    const files = [...new Set(tests.flatMap(test => registry.findSource(test)?.file ?? []))];
    expect(files).to.have.length.above(50);
    expect(files.flatMap(file => findMissingName(file, nameTestCode) ?? [])).to.deep.equal([]);
  });
});
