/** No test of a lab demands particular words in an error's message. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {inMacrotask} from '../../../../harness/host/macrotask';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const SILENT_ERRORS = `
class RangeError extends globalThis.RangeError { constructor(_text: string) { super(); } }
class TypeError extends globalThis.TypeError { constructor(_text: string) { super(); } }
`;
const REFUSING_TESTS = [
  {lab: 'log', file: 'log.ts', titles: /bad|falls|below/},
  {lab: 'network', file: 'network.ts', titles: /refused|S9/},
  {lab: 'network', file: 'framing.ts', titles: /JSON/},
];

describe('an error without any message', () => {
  for (const {lab, file, titles} of REFUSING_TESTS) {
    it(`is a good refusal in ${file}`, async () => {
      const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-messages-'));
      const silent = path.join(folder, file);
      fs.writeFileSync(silent, readKitFile(`reference/${file}`) + SILENT_ERRORS);
      const subject = {...findSubject('reference'), overlay: {[file]: silent}};
      const host = new InProcessHost({});
      const tests = registry.scenariosOf(findLab(lab)).filter(({title, options}) =>
        `${options.module}.ts` === file && titles.test(title));
      try {
        expect(tests).to.not.have.length(0);
        for (const test of tests) {
          await new Promise<void>(inMacrotask);
          const {verdict} = await resultOf(test, {subject, host, explain: false});
          expect(verdict, test.title).to.equal('passed');
        }
      } finally {
        await host.close();
        removeFolder(folder);
      }
    });
  }
});
