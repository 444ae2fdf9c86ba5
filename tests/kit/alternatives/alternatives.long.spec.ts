/**
 * Code that is correct but written differently passes, because a check never demands one style.
 *
 * Each folder `N-lab/name/` holds whole files that replace those of the reference. This file runs
 * the core labs except lab 7, which has a file beside it. Electives have a file, too.
 * Read next: ../scenario/team-tests.ts; ../mutants/mutants.long.spec.ts, for wrong code.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {allLabs, coreLabs} from '../../../harness/scenario/labs';
import type {Lab} from '../../../harness/scenario/labs';
import type {Subject} from '../../../harness/scenario/subject';
import {allFreedoms} from '../freedoms/lay-over';
import {alternativesOf} from './all-alternatives';
import {planTeams} from '../scenario/team-plans';
import {describeTeams} from '../scenario/team-tests';

const reference = path.join(root, 'reference');

describe('correct alternatives', () => {
  for (const lab of allLabs()) {
    for (const alternative of alternativesOf(lab)) {
      it(`${alternative.name} has files up to lab ${lab.number}, and they are its own`, () => {
        expectDifferentFiles(alternative, lab);
      });
    }
  }

  it('are each in a team that runs, and so is every allowed freedom', () => {
    const members = new Set(allLabs().flatMap(lab => planTeams(lab)).flatMap(({team}) => team)
      .flatMap(({name}) => name.replace(/^freedoms /, '').split(' + ')));
    const names = [
      ...allLabs().flatMap(alternativesOf).map(({name}) => name),
      ...allFreedoms().filter(({forbiddenBy}) => forbiddenBy === undefined).map(({id}) => id),
    ];
    expect(names.filter(name => !members.has(name))).to.deep.equal([]);
  });
});

describeTeams(coreLabs().filter(({name}) => name !== 'kv'));

/** A file under another name, or equal to the reference's, would be an alternative to nothing. */
function expectDifferentFiles({name, overlay}: Subject, lab: Lab): void {
  const files = Object.entries(overlay ?? {});
  expect(files, `${name} is empty`).to.not.deep.equal([]);
  for (const [file, source] of files) {
    expect(filesUpTo(lab), `a file of lab ${lab.number}, or of an earlier one`).to.include(file);
    const text = fs.readFileSync(source, 'utf8');
    expect(text, file).to.not.equal(fs.readFileSync(path.join(reference, file), 'utf8'));
  }
}

function filesUpTo({number}: Lab): readonly string[] {
  return allLabs().filter(lab => lab.number <= number)
    .flatMap(({files}) => files.map(({file}) => file));
}
