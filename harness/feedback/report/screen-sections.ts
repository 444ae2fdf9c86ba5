/**
 * Shares the rows of a screen among sections, each of which has several lengths.
 *
 * Read next: last-screen.ts and short-ending.ts, which write the sections.
 */
import {stripVTControlCharacters} from 'node:util';
import {cutAtWord} from '../../world/text-layout';
import {countRows, tidy} from './look';
import type {Look} from './look';

/** A look's width leaves out this indentation. */
export const MARGIN = 2;

export type Lines = readonly string[];
/** The forms of a section, from the shortest to the whole one. */
export type Forms = readonly Lines[];

export interface ScreenRoom {
  readonly rowsMax: number;
  readonly columns: number;
}

export interface SizedLook extends Look {
  readonly width: number;
}

interface ScreenPlan<Name extends string> extends ScreenRoom {
  readonly readingOrder: readonly Name[];
  /** Each mention lets a section take its next form. */
  readonly growthOrder: readonly Name[];
}

/** Each section begins in its shortest form, even if these forms need more than the room. */
export function growSections<Name extends string>(
  sections: Partial<Record<Name, Forms>>, plan: ScreenPlan<Name>,
): ReadonlyMap<Name, Lines> {
  const rowsOf = (lines: Lines): number => countRows(lines, plan.columns);
  const shown = new Map(plan.readingOrder.map(name => [name, sections[name]?.[0] ?? []]));
  const turnsByName = new Map<Name, number>();
  for (const name of plan.growthOrder) {
    const turn = (turnsByName.get(name) ?? 0) + 1;
    turnsByName.set(name, turn);
    const longer = sections[name]?.[turn];
    if (longer === undefined) continue;
    const otherRows = rowsOf([...shown.values()].flat()) - rowsOf(shown.get(name)!);
    if (otherRows + rowsOf(longer) <= plan.rowsMax) shown.set(name, longer);
  }
  return shown;
}

/** Keeps the first lines of a wrapped text. An ellipsis marks the cut. */
export function clipLines(lines: Lines, linesMax: number, look: SizedLook): Lines {
  if (lines.length <= linesMax) return lines;
  const [last, ...rest] = lines.slice(linesMax - 1).map(stripVTControlCharacters);
  const text = [last, ...rest.map(line => line.trim())].join(' ');
  return [...lines.slice(0, linesMax - 1), cutAtWord(text, look.width + MARGIN, tidy('…', look))];
}

export function indentForms(forms: Forms): Forms {
  return forms.map(indent);
}

export function indent(lines: Lines): Lines {
  return lines.map(line => `  ${line}`);
}
