/** The reports' stamp of the kit follows the content of its files, and ignores their times. */
import {expect} from 'chai';
import fs from 'node:fs';
import {EditedKit} from '../../../compatibility/manual/edited-kit';
import {runNode} from '../../../compatibility/manual/run-node';

const PRINT_STAMP =
  'require("./harness/gradebook/reports/writing/input-digests").InputDigests.kitStamp()';
/** The build's digest leaves out a page, so only the stamp can notice this file. */
const PAGE = 'labs/1-log/README.md';
const SOURCE = 'harness/gradebook/reports/formats/json-files.ts';

describe('the stamp of the kit', () => {
  let kit: EditedKit;
  const stamp = (): string =>
    runNode(['-r', './harness/host/register.js', '-p', PRINT_STAMP], {cwd: kit.folder});

  before(() => { kit = new EditedKit(); });
  after(() => kit.remove());

  it('stays if files get new times', () => {
    const before = stamp();
    for (const file of [PAGE, SOURCE, 'package.json']) fs.utimesSync(kit.at(file), 1_000, 1_000);
    expect(stamp()).to.equal(before);
  });

  it('changes with each edit, even if the file keeps its size and its time', () => {
    const stamps = [stamp()];
    for (const file of [PAGE, SOURCE]) {
      const {atime, mtime} = fs.statSync(kit.at(file));
      kit.replace(file, ' the ', ' THE ');
      fs.utimesSync(kit.at(file), atime, mtime);
      stamps.push(stamp());
    }
    expect(new Set(stamps).size).to.equal(3);
  });
});
