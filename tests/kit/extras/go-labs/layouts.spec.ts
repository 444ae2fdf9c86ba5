/** The commands for the Go labs find each course's packages, and know its names for the parts. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {expectTestedPackage} from '../../../../harness/extras/go-labs/go-test/tested-package';
import {chooseParts, readPartName} from '../../../../harness/extras/go-labs/lab-parts';
import {
  describePackage, findGoSolution,
} from '../../../../harness/scenario/programs/go-labs-layout';
import {throwIfBuilderPanicked} from '../../../../harness/scenario/programs/languages';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {WrongUse} from '../../../../harness/system/wrong-use';

const LAYOUTS = [
  {found: 'src/raft1', others: ['src/raft', 'assignment3/src/raft']},
  {found: 'src/raft', others: []},
  {found: 'raft/src/raft', others: []},
  {found: 'my labs/raft', others: ['.trash/raft']},
  {found: 'assignment4/src/raft', others: ['assignment3/src/raft']},
  {found: 'Assignment-10/src/raft', others: ['Assignment-9/src/raft']},
];

describe('a checkout of the Go labs', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-go-layouts-'));
  after(() => removeFolder(folder));

  function checkoutWith(packages: readonly string[], file = 'raft.go'): string {
    const checkout = fs.mkdtempSync(path.join(folder, 'labs'));
    writeFilesInto(checkout, packages.map(name => [`${name}/${file}`, Buffer.alloc(0)] as const));
    return checkout;
  }

  for (const {found, others} of LAYOUTS) {
    it(`has its Raft found in ${found}`, () => {
      const checkout = checkoutWith([found, ...others]);
      expect(describePackage(checkout, findGoSolution(checkout).raftPackage)).to.equal(found);
    });
  }

  it('is refused if it has two Rafts, and neither is the later one', () => {
    expect(() => findGoSolution(checkoutWith(['mine/raft', 'yours/src/raft'])))
      .to.throw(WrongUse, /^name one Raft in .*: mine\/raft, yours\/src\/raft$/);
  });

  it('has the tested packages of its assignments listed', () => {
    const checkout = checkoutWith(['assignment3/src/raft', 'assignment5/src/kvraft'], 'a_test.go');
    expect(() => expectTestedPackage(checkout))
      .to.throw(WrongUse, ': assignment3/src/raft, assignment5/src/kvraft');
  });

  it('has its parts named as in its course', () => {
    const letters = ['3A', '2d', 'A3', 'assignment4'].map(name => readPartName(name).join(''));
    expect(letters).to.deep.equal(['a', 'd', 'a', 'bc']);
    expect(() => readPartName('A5')).to.throw(WrongUse, 'there is no part "A5"');
  });

  it('gets no tests of snapshots if its ApplyMsg cannot carry one', () => {
    const {letters, notes} = chooseParts([], {unwrittenParts: '', hasSnapshots: false});
    expect(letters).to.deep.equal(['a', 'b', 'c']);
    expect(notes.join()).to.include('Part D is left out');
  });

  it('is not blamed for a panic of the builder, and cannot fake one', () => {
    const panic = 'the builder panicked: nil map\r\nmain.rewrite()\r\n';
    expect(() => throwIfBuilderPanicked(`${panic}exit status 70\r\n`)).to.throw(Error, 'nil map');
    expect(() => throwIfBuilderPanicked(`${panic}exit status 2\r\n`)).not.to.throw();
  });
});
