/**
 * A solution passes in whatever order it writes the fields of its objects.
 *
 * Each variant reverses every second object literal of the reference, so that two places which
 * build the same value disagree. The usual run takes the first table or story of each group.
 * FULL_SIZE=1 runs every test, the hidden ones too.
 * Read next: harness/world/same-json.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {compileAhead} from '../../../harness/host/register.js';
import {testsCode} from '../../../harness/scenario/definition';
import {isTableOrStory, runIfShort} from '../../../harness/scenario/reruns/bounded-runs';
import {allLabs} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {findReference} from '../../../harness/scenario/subject';
import {IS_FULL_SIZE, oneOfEachKind} from '../full-size';
import {layOver} from '../mutants/made/made-run';

const EVENTS_MAX = 400;

function withReversedFields(text: string, parity: number): string {
  const source = ts.createSourceFile('a.ts', text, ts.ScriptTarget.Latest, true);
  let count = 0;
  const visit = (syntax: ts.Node): ts.Node => {
    const visited = ts.visitEachChild(syntax, visit, undefined);
    const isReversible = ts.isObjectLiteralExpression(visited) && visited.properties.length > 1 &&
      !visited.properties.some(ts.isSpreadAssignment) && !syntax.getText().includes('++');
    return isReversible && count++ % 2 === parity
      ? ts.factory.createObjectLiteralExpression(visited.properties.toReversed()) : visited;
  };
  return ts.createPrinter().printFile(visit(source) as ts.SourceFile);
}

function reversedReference(parity: number) {
  const reference = findReference()!;
  const files = allLabs().flatMap(lab => lab.files.map(({file}) => file))
    .filter(file => file.endsWith('.ts'));
  const overlay = Object.fromEntries(files.map(file => {
    const text = fs.readFileSync(path.join(reference.folder, file), 'utf8');
    return [file, layOver(file, withReversedFields(text, parity))];
  }));
  compileAhead(Object.values(overlay));
  return {...reference, name: 'skeleton', overlay};
}

for (const [parity, half] of ['odd', 'even'].entries()) {
  describe(`the reference with the fields of its ${half} objects reversed`, () => {
    const host = new InProcessHost();
    let subject: ReturnType<typeof reversedReference>;
    before(() => { subject = reversedReference(parity); });
    after(() => host.close());

    for (const lab of allLabs()) {
      it(`passes lab ${lab.number}`, async () => {
        const tests = IS_FULL_SIZE
          ? [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)]
          : registry.scenariosOf(lab).filter(one => isTableOrStory(one) && testsCode(one));
        const claims: string[] = [];
        for (const test of oneOfEachKind(tests, ({section, group}) => `${section} ${group}`)) {
          const run = {subject, host, seed: test.seeds[0]!, skipsLongLife: true};
          const outcome = IS_FULL_SIZE ? (await resultOf(test, {subject, host})).shown
            : await runIfShort(test, run, EVENTS_MAX);
          if (outcome !== undefined && outcome.verdict !== 'passed') {
            claims.push(`${test.name}: ${outcome.failure?.parts.claim ?? outcome.verdict}`);
          }
        }
        expect(claims.slice(0, 3)).to.deep.equal([]);
      });
    }
  });
}
