/** The table of moved and removed values is true, and a program gets what it says. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {existsInKit, readKitFile} from '../../../harness/parts/kit-files';
import {copyOf, flotilla} from '../cli/run-flotilla';

interface Row {
  moved?: Record<string, string>;
  removed?: string[];
  successor?: string;
}

const ROWS = Object.entries<Row>(JSON.parse(readKitFile('harness/host/former-exports.json')));
const REMOVED_FILES = ROWS.filter(([, {moved, removed}]) => !moved && !removed);

function load(place: string) {
  return require(`flotilla/${place}`) as Record<string, unknown>;
}

describe('former exports', () => {
  it('lead to the very value that has moved', () => {
    for (const [formerPath, {moved = {}}] of ROWS) {
      for (const [name, place] of Object.entries(moved)) {
        const [home = '', newName = name] = place.split('#');
        expect(load(formerPath)[name], `${name} of ${formerPath}`)
          .to.equal(load(home)[newName]).and.not.equal(undefined);
      }
    }
  });

  it('refuse a removed value only when it is used', () => {
    for (const [formerPath, {removed = []}] of ROWS) {
      for (const name of removed) {
        expect({...load(formerPath)}).to.not.have.property(name);
        expect(() => load(formerPath)[name]).to.throw(`${name} of ${formerPath} was removed`);
      }
    }
  });

  it('refuse a removed file with its successor, however its path is written', () => {
    for (const [formerPath, {successor}] of REMOVED_FILES) {
      for (const start of ['flotilla/', '../../../']) {
        for (const ending of ['', '.ts', '.js']) {
          expect(() => require(start + formerPath + ending) as unknown).to.throw(
            `${formerPath} was removed from the kit. Its job is now done by ${successor}.`);
        }
      }
    }
  });

  it('name only successors that exist', () => {
    const successors = ROWS.flatMap(([, {successor}]) => successor ?? []);
    expect(successors.filter(successor => !existsInKit(successor))).to.deep.equal([]);
  });

  it('have each removed file, or its folder, in the changelog', () => {
    const changelog = readKitFile('CHANGELOG.md');
    const files = REMOVED_FILES.map(([formerPath]) => formerPath.replace(/^harness\//, ''));
    const isNamed = (place: string) => changelog.includes(`\`${place}\``);
    const untold = files.filter(file => !isNamed(file) && !isNamed(`${path.dirname(file)}/*`));
    expect(untold).to.deep.equal([]);
  });

  it('give a student\'s own test one line, and no bug of the kit', () => {
    const subject = copyOf('reference');
    const spec = path.join(subject.path, 'tests/old.spec.ts');
    fs.writeFileSync(spec, 'import \'../../harness/host/loop-guard\';\n');
    const {code, err} = flotilla(['test', 'mine', '--subject', subject.path]);
    subject.clean();
    expect(code, err).to.equal(2);
    expect(err).to.match(/^flotilla: .*loop-guard was removed .* harness\/host\/work-limit.ts.\n$/);
  });
});
