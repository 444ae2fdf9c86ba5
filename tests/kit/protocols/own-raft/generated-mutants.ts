/**
 * Generates the mutants of a whole server, and runs lab 12 on them.
 *
 * Read next: search.long.spec.ts.
 */
import type {Host} from '../../../../harness/host/box';
import {breaksRaft} from '../../../../harness/protocols/own-raft/guarantees';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {resultOf} from '../../../../harness/scenario/results';
import {Chance} from '../../../../harness/world/chance';
import {changesIn, functionNodes, referenceOptions} from '../../mutants/made/made-mutants';
import {typedProgram} from '../../mutants/made/typed-program';
import {FILE, subjectFrom} from './designs';

export interface GeneratedMutant {
  readonly name: string;
  readonly text: string;
}

export interface Caught {
  readonly scenario: ScenarioDefinition;
  readonly claim: string;
  readonly isGuarantee: boolean;
}

/** Returns every small change of the design, in a seeded order. No two have the same name. */
export function generateMutants(design: string): readonly GeneratedMutant[] {
  const file = subjectFrom(design).overlay![FILE]!;
  const program = typedProgram([file], referenceOptions());
  const checker = program.getTypeChecker();
  const mutants: GeneratedMutant[] = [];
  const countsByName = new Map<string, number>();
  for (const [node, inside] of functionNodes(program.getSourceFile(file)!)) {
    for (const {change, statement, from, to, replace} of changesIn(node, checker)) {
      const text = design.slice(0, from) + replace + design.slice(to);
      const name = `${inside}: ${change}, in ${statement}`;
      const count = (countsByName.get(name) ?? 0) + 1;
      countsByName.set(name, count);
      mutants.push({name: count === 1 ? name : `${name} (${count})`, text});
    }
  }
  return new Chance(1, 'mutants').shuffle(mutants);
}

/** Runs the scenarios in order, on their usual seeds, until one fails. */
export async function firstCatch(
  text: string, scenarios: readonly ScenarioDefinition[], host: Host,
): Promise<Caught | undefined> {
  const subject = subjectFrom(text);
  for (const scenario of scenarios) {
    const {shown: {failure}} = await resultOf(scenario, {subject, host, explain: false});
    if (failure === undefined) continue;
    const {kind, claim} = failure.parts;
    if (kind === 'kit') throw new Error(`${scenario.name}: ${claim}`);
    return {scenario, claim, isGuarantee: breaksRaft(scenario, failure.parts)};
  }
  return undefined;
}
