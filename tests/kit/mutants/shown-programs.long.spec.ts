/**
 * A failure's program "To see it yourself" shows that failure, when a student runs it by itself.
 *
 * On the reference it prints what its comment demands, and on the mutant something else. The usual
 * run tries the scenarios that each mutant names, and FULL_SIZE=1 all scenarios of lab 1.
 * Read next: tests/1-log/log-code.ts, which writes most of these programs.
 */
import {expect} from 'chai';
import path from 'node:path';
import {inspect} from 'node:util';
import vm from 'node:vm';
import ts from 'typescript';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {compile, root} from '../../../harness/host/register.js';
import type {ScenarioDefinition} from '../../../harness/scenario/definition';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import type {Subject} from '../../../harness/scenario/subject';
import {bySize} from '../full-size';
import {allMutants, compileAll, layOver} from './lay-over';
import type {Mutant} from './mutant';

/** Lab 0 is left out, because its mutants may search forever outside a box. */
const GROUPS = [
  {lab: 1, hasPrograms: true},
  {lab: 2, hasPrograms: false},
  {lab: 7, file: 'log.ts', hasPrograms: true},
];

const THREW = 'threw';

/** Loads the solution's files afresh, as a new process would, because a mutant may keep state. */
function importFile(name: string, overlay: Readonly<Record<string, string>>): unknown {
  if (!name.startsWith('#solution/')) return require(name);
  const file = `${name.slice('#solution/'.length)}.ts`;
  const code = compile(overlay[file] ?? path.join(root, 'reference', file));
  const exported = {};
  vm.compileFunction(code, ['exports', 'require'])(
    exported, (other: string) => importFile(other, overlay));
  return exported;
}

/** Returns the printed lines. An error ends them, and one that is no Error is told apart. */
function runProgram(
  code: string, overlay: Readonly<Record<string, string>> = {},
): readonly string[] {
  const printed: string[] = [];
  const log = (value: unknown): void => {
    printed.push(typeof value === 'string' ? value : inspect(value, {
      depth: null, maxArrayLength: null, breakLength: Infinity,
    }));
  };
  try {
    vm.compileFunction(code, ['exports', 'require', 'console'])(
      {}, (name: string) => importFile(name, overlay), {log});
  } catch (error) {
    if (error instanceof SyntaxError) return [error.message, `${THREW} a SyntaxError`];
    printed.push(error instanceof Error ? THREW : `${THREW} ${inspect(error)}`);
  }
  return printed;
}

/** A long comment goes on in the next lines. */
function readDemand(program: readonly string[]): string {
  const comment = program.flatMap(line => /(?:^| {3})\/\/ (.*)/.exec(line)?.[1] ?? []).join('');
  return comment.startsWith('must throw') ? THREW : comment.replace(/^must be /, '');
}

function findFault(program: readonly string[], {overlay}: Subject): string | undefined {
  const code = ts.transpile(program.join('\n'), {
    module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022,
  });
  const right = runProgram(code).join('\n');
  const wrong = runProgram(code, overlay).join('\n');
  const meetsDemand = right.replace(/\s/g, '') === readDemand(program).replace(/\s/g, '');
  if (!meetsDemand) return `prints ${right} on the reference`;
  return wrong === right ? `prints the right answer, ${right}` : undefined;
}

function listScenarios({lab: number, caughtBy}: Mutant): readonly ScenarioDefinition[] {
  const lab = findLab(String(number));
  const named = caughtBy.map(name => registry.find(lab, name));
  if (number !== 1) return named;
  const all = [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)];
  return bySize({usual: named, full: all});
}

describe('a program "To see it yourself"', () => {
  const host = new InProcessHost({});
  after(() => host.close());

  for (const {lab, file, hasPrograms} of GROUPS) {
    it(`shows its failure in lab ${lab}${hasPrograms ? '' : ', which prints none'}`, async () => {
      const mutants = allMutants()
        .filter(mutant => mutant.lab === lab && (file === undefined || mutant.file === file));
      compileAll(mutants);
      const faults: string[] = [];
      let programCount = 0;
      for (const mutant of mutants) {
        const subject = layOver(mutant);
        for (const scenario of listScenarios(mutant)) {
          const {shown} = await resultOf(scenario, {subject, host, explain: false});
          const {claim, code = []} = shown.failure?.parts ?? {};
          if (code.length === 0) continue;
          programCount++;
          const fault = findFault(code, subject);
          if (fault === undefined) continue;
          faults.push([`${mutant.id}, ${scenario.name}: ${claim}`, ...code, fault].join('\n'));
        }
      }
      if (faults.length > 0) expect.fail(faults.join('\n\n'));
      expect(programCount > 0, 'some failure has a program').to.equal(hasPrograms);
    });
  }
});
