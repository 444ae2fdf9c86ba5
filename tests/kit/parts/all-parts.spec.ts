/** Every part is found, and every service loads. Grading goes on without a lost service. */
import {expect} from 'chai';
import path from 'node:path';
import ts from 'typescript';
import {root} from '../../../harness/host/register.js';
import {allParts, loadService} from '../../../harness/parts/all-parts';
import type {Part} from '../../../harness/parts/declaration';
import {isScript, listKitFiles, readKitFile} from '../../../harness/parts/kit-files';

const scripts = ['harness', 'labs'].flatMap(listKitFiles).filter(isScript);
const declarations = listKitFiles('harness').filter(file => file.endsWith('/part.ts'))
  .filter(file => readPart(file) !== undefined);

function readPart(file: string): Part {
  return (require(path.join(root, file)) as {part: Part}).part;
}

/** Lists the folders that a file passes to `loadService`. Any use that hides one is an error. */
function servicesAskedBy(file: string, text = readKitFile(file)): readonly string[] {
  if (!text.includes('loadService')) return [];
  const folders: string[] = [];
  const visit = (node: ts.Node): void => {
    ts.forEachChild(node, visit);
    if (!ts.isIdentifier(node) || node.text !== 'loadService') return;
    const {parent} = node;
    const isBound = ts.isImportSpecifier(parent) || ts.isBindingElement(parent);
    if ((isBound || ts.isFunctionDeclaration(parent)) && parent.name === node) return;
    const [folder] = ts.isCallExpression(parent) ? parent.arguments : [];
    if (folder === undefined || !ts.isStringLiteral(folder)) {
      throw new Error(`${file}: write loadService('folder'), and not ${parent.getText()}`);
    }
    folders.push(folder.text);
  };
  visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true));
  return folders;
}

describe('the list of all parts', () => {
  it('has every part.ts of the harness, however deep it lies', () => {
    expect(declarations).to.include('harness/extras/real-cluster/kv/part.ts');
    expect(declarations.filter(file => !allParts().includes(readPart(file)))).to.deep.equal([]);
  });
});

describe('the services', () => {
  const asked = (): readonly string[] => scripts.flatMap(file => servicesAskedBy(file));

  it('load by each name that the harness asks for', () => {
    expect(asked()).to.include('gradebook');
    for (const folder of asked()) {
      expect(loadService(folder), folder).to.be.instanceOf(Object);
    }
  });

  it('each have a caller', () => {
    const called = asked().map(folder => readPart(`harness/${folder}/part.ts`));
    const uncalled = allParts().filter(part => part.service && !called.includes(part));
    expect(uncalled.map(({name}) => name)).to.deep.equal([]);
  });

  it('are asked for only by names that this spec can read', () => {
    expect(servicesAskedBy('a.ts', 'import {loadService} from "b"; loadService(\n"tutor");'))
      .to.deep.equal(['tutor']);
    for (const text of [
      'loadService(name)', 'loadService(`extras/${name}`)', 'names.map(loadService)',
      'import {loadService as load} from "b"', 'const {loadService: load} = parts',
    ]) {
      expect(() => servicesAskedBy('a.ts', text), text).to.throw('write loadService(\'folder\')');
    }
  });
});
