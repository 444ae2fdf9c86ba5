/**
 * Generates variants of the reference that cannot harm data.
 *
 * A variant does only what a correct server could seem to do on a bad network. It drops a whole
 * message, refuses in its own term, puts off optional work, or understates its log. Each file in
 * cases/ exports one table of them, as `cases`.
 * Read next: cases/replication.ts; harmless.long.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Subject} from '../../../../harness/scenario/subject';
import type {Edit} from '../edited-text';
import {layOver} from '../lay-over';

interface Place {
  /** The labs or parts whose tests run, such as '5' or '7b'. */
  readonly units: readonly string[];
  /** The file of the reference. */
  readonly file: string;
}

/** A handler gets one variant for each omission under each condition. */
export interface Handler extends Place {
  /** This text stands once in the file. `if (condition) omission` goes in front of it. */
  readonly before: string;
  /** Statements by name, such as `{drops: 'return;'}`. */
  readonly omissions: Readonly<Record<string, string>>;
  /** Expressions by name, such as `{'as leader': "state.role === 'leader'"}`. */
  readonly conditions: Readonly<Record<string, string>>;
}

/** A slip is a single variant that no condition describes. */
export interface Slip extends Place {
  readonly edits: readonly Edit[];
}

/** CI runs this variant on this test. */
export interface Sample {
  /** A slip's name, or the names of a handler, an omission and a condition, with spaces between. */
  readonly variant: string;
  readonly unit: string;
  readonly test: string;
  /** The default is the test's first seed. */
  readonly seed?: number;
  /** This rule once marked the variant here. */
  readonly wasMarkedBy: string;
  /** The failure's claim must match. Without this, the test must pass. */
  readonly says?: RegExp;
}

export interface Cases {
  readonly handlers: Readonly<Record<string, Handler>>;
  readonly slips: Readonly<Record<string, Slip>>;
  readonly samples: readonly Sample[];
}

export interface Variant {
  readonly name: string;
  readonly unit: string;
  readonly file: string;
  readonly edits: readonly Edit[];
}

export function loadCases(): readonly Cases[] {
  const folder = path.join(__dirname, 'cases');
  return fs.readdirSync(folder)
    .filter(file => file.endsWith('.ts'))
    .sort()
    .map(file => (require(path.join(folder, file)) as {readonly cases: Cases}).cases);
}

export function generateVariants({handlers, slips}: Cases): readonly Variant[] {
  const generated = Object.entries(handlers).flatMap(([name, handler]) => slipsIn(name, handler));
  return [...generated, ...Object.entries(slips)].flatMap(([name, {units, file, edits}]) =>
    units.map(unit => ({name, unit, file, edits})));
}

function slipsIn(name: string, handler: Handler): readonly (readonly [string, Slip])[] {
  const {units, file, before, omissions, conditions} = handler;
  return Object.entries(omissions).flatMap(([omission, statement]) =>
    Object.entries(conditions).map(([condition, expression]) => {
      const edit: Edit = [before, `if (${expression}) ${statement}\n${before}`];
      return [`${name} ${omission} ${condition}`, {units, file, edits: [edit]}] as const;
    }));
}

/** @throws Error if an edit does not fit the reference. */
export function subjectOf({name, unit, file, edits}: Variant): Subject {
  return layOver({
    id: `harmless-${name.replace(/\W+/g, '-')}`,
    mistake: name,
    lab: Number.parseInt(unit, 10),
    file,
    edits: edits.map(([find, replace]) => ({find, replace})),
    caughtBy: [],
    says: /./,
  });
}
