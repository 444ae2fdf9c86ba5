/**
 * Tries mutants and freedoms of labs 3 to 7b as whole servers, against the tests of lab 12.
 *
 * Promises: a server stops at its first failure. The order of scenarios changes only the time that
 * this takes, and which of them is named.
 * Read next: wrapping-host.ts; harness/tools/wrapped.ts, the command.
 */
import type {Host} from '../../../../harness/host/box';
import {RAFT_FILES} from '../../../../harness/protocols/given-files';
import {isRandom} from '../../../../harness/scenario/definition';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import type {Subject} from '../../../../harness/scenario/subject';
import {alternativesOf} from '../../alternatives/all-alternatives';
import * as freedoms from '../../freedoms/lay-over';
import {allMutants} from '../lay-over';
import type {Mutant} from '../mutant';
import {WrappingHost} from './wrapping-host';

const WRAPPED_LABS = [3, 4, 5, 6, 7];

export interface Catch {
  readonly scenario: string;
  readonly claim: string;
  /** Whether the given half stopped the server. A server of lab 12 has no such guard. */
  readonly isFromInside: boolean;
}

/** Lab 12 has no reads, so their mutants do not count. */
export function harmfulMutants(): readonly Mutant[] {
  return allMutants().filter(({lab, file, harms}) => WRAPPED_LABS.includes(lab) &&
    isRaftFile(file) && file !== 'reads.ts' && harms !== 'nothing');
}

/** The alternatives and the permitted freedoms. Freedoms of different lines run together. */
export function correctServers(): readonly {readonly id: string; readonly subject: Subject}[] {
  const fair = freedoms.allFreedoms().filter(({edits, forbiddenBy}) =>
    forbiddenBy === undefined && Object.keys(edits).some(isRaftFile));
  return [
    ...WRAPPED_LABS.flatMap(lab => alternativesOf(findLab(String(lab))))
      .filter(({overlay = {}}) => Object.keys(overlay).some(isRaftFile))
      .map(subject => ({id: subject.name, subject})),
    ...freedoms.groupsOf(fair).map(group =>
      ({id: group.map(({id}) => id).join(' + '), subject: freedoms.layOver(...group)})),
  ];
}

function isRaftFile(file: string): boolean {
  return RAFT_FILES.includes(file.replace(/\.ts$/, ''));
}

export class WrappedRun {
  /** Cheap stories begin. The scenario that caught a server last moves to the front. */
  private readonly scenarios: ScenarioDefinition[];
  private readonly reference = findSubject('reference');

  constructor(private readonly host: Host, scenarios?: readonly ScenarioDefinition[]) {
    const lab = findLab('own-raft');
    const all = scenarios ?? [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)];
    const cost = (one: ScenarioDefinition): number =>
      Number(one.section === 'Go labs') + Number(isRandom(one));
    this.scenarios = all.toSorted((a, b) => cost(a) - cost(b));
  }

  /** Undefined if the server passes every test. */
  async firstFailure(subject: Subject, {hasEmptyEntry = false} = {}): Promise<Catch | undefined> {
    const {scenarios} = this;
    const host = new WrappingHost(this.host, subject, hasEmptyEntry);
    for (const [position, definition] of scenarios.entries()) {
      const {shown} = await resultOf(definition, {subject: this.reference, host, explain: false});
      if (shown.failure === undefined) continue;
      const {kind, rule, claim} = shown.failure.parts;
      if (kind === 'kit') throw new Error(`${definition.name}: ${claim}`);
      scenarios.unshift(...scenarios.splice(position, 1));
      return {scenario: definition.name, claim, isFromInside: rule === 'keeps-the-contract'};
    }
    return undefined;
  }
}
