/** The scripts of pages are joined without a build tool. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import vm from 'node:vm';
import {bundleForBrowser} from '../../../../harness/feedback/picture/browser-bundle';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

describe('a script for the browser', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-bundle-'));
  before(() => fs.writeFileSync(path.join(folder, 'package.json'), '{}'));
  after(() => removeFolder(folder));

  it('loses its comments, but not the code after a cast that opens a line', () => {
    const file = path.join(folder, 'script.js');
    fs.writeFileSync(file, '/** @type {Dial} */ (dial).turn();\n/** A remark. */\nring();\n');
    const script = bundleForBrowser(file);
    expect(script).to.include('(dial).turn();\nring();');
  });

  it('runs the files of a package that declares ES modules, however they are written', () => {
    const files = {
      'main.js': 'report(require("dial").turns);',
      'node_modules/dial/package.json': '{"type": "module", "exports": "./dial.js"}',
      'node_modules/dial/dial.js': 'import{half}from"./half.js";const turns=2*half;export{turns}',
      'node_modules/dial/half.js': 'const half=21;export{half}',
    };
    fs.mkdirSync(path.join(folder, 'node_modules/dial'), {recursive: true});
    for (const [name, text] of Object.entries(files)) {
      fs.writeFileSync(path.join(folder, name), text);
    }
    const reports: number[] = [];
    const script = bundleForBrowser(path.join(folder, 'main.js'));
    vm.runInNewContext(script, {report: (turns: number) => reports.push(turns)});
    expect(reports).to.deep.equal([42]);
  });
});
