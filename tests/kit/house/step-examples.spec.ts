/**
 * The examples in the steps of labs 1 to 7 are true of the reference.
 *
 * An example can use the exports of the reference and of '#testing', sinon, chai's expect, and the
 * variables of the page's earlier examples. `// → value` and `// throws` follow a statement.
 */
import {expect} from 'chai';
import sinon from 'sinon';
import ts from 'typescript';
import * as raft from '#raft';
import * as testing from '#testing';
import {YOUR_FILES} from '../../../harness/guests/testing/your-files';
import {listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import {stepTextsIn, unitsOf} from '../../../harness/feedback/progress/units';
import {isStepExample} from '../compatibility/manual/snippets';
import {shippedLabs} from '../shipped-labs';

type Exports = Record<string, unknown>;

const BLOCK = /(?<=^```ts\n)[^]*?(?=^```)/gm;
/** A long value goes on in comments that are indented further. */
const SHOWN_VALUE = /^\s*\/\/ → (.*(?:\n\/\/ {2}.*)*)/;
const SHOWN_ERROR = /^\s*\/\/ throws/;
const OPTIONS = {target: ts.ScriptTarget.ES2023, module: ts.ModuleKind.CommonJS};

/** An ordinary import would give the reference the skeleton's files as '#solution/…'. */
function loadReference(): Exports {
  const modules = new Map<string, Exports>([['#raft', raft]]);
  const load = (specifier: string): Exports => {
    const known = modules.get(specifier);
    if (known !== undefined) return known;
    const exported: Exports = {};
    modules.set(specifier, exported);
    const source = readKitFile(`${specifier.replace('#solution', 'reference')}.ts`);
    new Function('exports', 'require', ts.transpile(source, OPTIONS))(exported, load);
    return exported;
  };
  const names = listKitFiles('reference')
    .flatMap(file => /^reference\/([\w-]+)\.ts$/.exec(file)?.[1] ?? []);
  return Object.assign({}, ...names.map(name => load(`#solution/${name}`)));
}

function addAssertions(example: string, step: number): string {
  const file = ts.createSourceFile('example.ts', example, OPTIONS.target);
  const statements = file.statements.map(statement => {
    const code = statement.getText(file).replace(/;$/, '');
    const label = JSON.stringify(`step ${step}: ${code}`);
    const rest = example.slice(statement.end);
    if (SHOWN_ERROR.test(rest)) return `expect(() => ${code}, ${label}).to.throw();`;
    const value = SHOWN_VALUE.exec(rest)?.[1]?.replaceAll('\n//', '');
    if (value === undefined) return `${code};`;
    return `expect(${code}, ${label}).to.deep.equal(${value});`;
  });
  const script = statements.join('\n');
  expect(script, 'a result inside a statement is not checked').to.not.include('→');
  return script;
}

/** Each example opens a block, so it can use an earlier variable or declare it again. */
function joinExamples(page: string): string {
  const scripts = stepTextsIn(readKitFile(page)).flatMap(({number, text}) => {
    const blocks = text.match(BLOCK) ?? [];
    const examples = blocks.filter(block => isStepExample(page, block));
    return examples.map(example => addAssertions(example, number));
  });
  return scripts.reduceRight((later, script) => `{${script}\n${later}}`, '');
}

describe('the examples in the steps', () => {
  const reference: Exports = {};
  const stubs = sinon.createSandbox();
  before(() => {
    Object.assign(reference, loadReference());
    // A member of YOUR_FILES is either a class or a whole file.
    for (const name of Object.keys(YOUR_FILES) as (keyof typeof YOUR_FILES)[]) {
      stubs.stub(YOUR_FILES, name).get(() => reference[name] ?? reference);
    }
  });
  afterEach(() => sinon.restore());
  after(() => stubs.restore());

  const coreLabs = shippedLabs().filter(lab => lab.elective === undefined);
  for (const {page} of unitsOf(coreLabs, readKitFile)) {
    it(`are true: ${page}`, async () => {
      const scope = {...reference, ...testing, expect, sinon};
      // Sinon refuses a second fake clock while the first one is installed.
      const examples = joinExamples(page)
        .replaceAll('sinon.useFakeTimers(', '(sinon.restore(), sinon).useFakeTimers(');
      const script = ts.transpile(`return (async () => {${examples}})();`, OPTIONS);
      await new Function(...Object.keys(scope), script)(...Object.values(scope));
    });
  }
});
