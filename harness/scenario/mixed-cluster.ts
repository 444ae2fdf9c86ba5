/**
 * Whose code each box of a mixed cluster runs: the subject's, or the reference's.
 *
 * A cluster of two authors guards the wire: what one of them sends, the other must understand.
 * Promises: where there is no reference, as in a student's copy, every box runs the subject.
 * Read next: run.ts; grade/engine/routing-host.ts, which keeps the two apart when
 * grading.
 */
import type {BoxId} from '../host/box';
import {isAbout} from './definition';
import type {ScenarioDefinition, ScenarioOptions} from './definition';
import type {Ground} from './protocol';
import {findReference, inGuests, modulesOf} from './subject';
import type {Subject} from './subject';

/** Whose files a box runs. */
export function authorOf(id: BoxId, {reference}: ScenarioOptions, subject: Subject): Subject {
  return reference !== undefined && isNamed(id, reference) ? findReference() ?? subject : subject;
}

/** Makes the boxes of a scenario: a program within `harness/guests/`, around these files. */
export function specsOf(
  definition: Pick<ScenarioDefinition, 'lab' | 'options' | 'courseFile'>, subject: Subject,
): Pick<Ground, 'specOf' | 'specOnRaft'> {
  const {lab, options} = definition;
  const leniency = isAbout(definition, 'keeps-the-contract') ? {} : {isLenient: true};
  return {
    specOf: (id, program) => ({
      id, program: inGuests(program), modules: modulesOf(authorOf(id, options, subject), lab),
      ...subject.program === undefined ? leniency : {isProgram: true},
      ...subject.box,
    }),
    specOnRaft: (id, program, stateMachine) => {
      // Most scenarios ask for none.
      const {hasRaft, modulesOnRaft} =
        require('./modules-on-raft') as typeof import('./modules-on-raft');
      const modules = modulesOnRaft(authorOf(id, options, subject), {lab, stateMachine});
      return hasRaft(modules) ? {id, program: inGuests(program), modules, ...leniency} : undefined;
    },
  };
}

function isNamed(id: BoxId, reference: NonNullable<ScenarioOptions['reference']>): boolean {
  if (reference === 'servers') return /^S\d+$/.test(id);
  if (reference === 'clients') return /^C\d+$/.test(id);
  return reference.includes(id);
}

/** @throws Error if a box is named that the scenario has not got. */
export function checkMix(options: ScenarioOptions, boxes: readonly BoxId[]): void {
  if (typeof options.reference !== 'object') return;
  for (const id of options.reference) {
    if (!boxes.includes(id)) throw new Error(`no box of this scenario is called ${id}`);
  }
}
