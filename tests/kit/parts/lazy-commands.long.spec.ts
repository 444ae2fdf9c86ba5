/** The parts load their commands late, so a lost file would show only when somebody needs it. */
import {expect} from 'chai';
import {Command} from 'commander';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {allParts} from '../../../harness/parts/all-parts';
import {importedNames, resolveImport} from '../../../harness/parts/imports';
import {isScript, listKitFiles, readKitFile} from '../../../harness/parts/kit-files';

describe('the parts\' commands', () => {
  it('are added by every part that has some', () => {
    const program = new Command('flotilla');
    for (const part of allParts()) part.addCommands?.(program);
    expect(program.commands.map(command => command.name()))
      .to.include.members(['test', 'play', 'cluster', 'go-labs', 'grade', 'site', 'bench']);
  });

  it('each have a module that loads', () => {
    const modules = ['harness', 'labs'].flatMap(listKitFiles)
      .filter(file => isScript(file) && /\blazily\(/.test(readKitFile(file)))
      .flatMap(file => importedNames(file)
        .filter(({specifier, isTypeOnly}) => specifier.startsWith('.') && !isTypeOnly)
        .map(({specifier}) => resolveImport(specifier, file) ??
          expect.fail(`${file} loads ${specifier}, which is no file`)));
    expect(modules).to.include.members(
      ['harness/cli/test.ts', 'harness/gradebook/commands/grade/grade.ts']);
    for (const file of modules) require(path.join(root, file));
  });
});
