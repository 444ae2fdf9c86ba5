/** Adds today's builds of the reference to those that the grader recognises in a submission. */
import fs from 'node:fs';
import {filesOf} from '../../../../harness/handout/choice';
import {sealedBuild} from '../../../../harness/handout/sealed/sealed-build';
import {allLabs} from '../../../../harness/scenario/labs';

const record = require.resolve('../../../../harness/handout/pasted/shipped-builds.json');
const buildsByFile = JSON.parse(fs.readFileSync(record, 'utf8')) as Record<string, string[]>;
for (const {file} of filesOf(allLabs())) {
  if (file.includes('/')) continue;
  buildsByFile[file] = [...new Set([...buildsByFile[file] ?? [], sealedBuild(file)])];
}
fs.writeFileSync(record, `${JSON.stringify(buildsByFile, null, 2)}\n`);
