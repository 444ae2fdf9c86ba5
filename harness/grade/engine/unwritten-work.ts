/**
 * Finds the earlier labs' files in which a part's own work is unwritten or was not handed in.
 *
 * A stand-in would supply that work, so a mistake in the earlier lab would win the part's points.
 * The source decides, because that mistake can fail a test before it reaches the `todo`.
 * Read next: grade-submission.ts; gradebook/points/supplied-work.ts, which lists the cases that
 * remain.
 */
import type TypeScript from 'typescript';
import {findInSource} from '../../host/loading/parsed-source';
import type {Parser} from '../../host/loading/parsed-source';
import type {Lab, LabPart} from '../../scenario/labs';
import {firstLabWith} from '../model/lab-files';
import type {Finding} from './finding';

interface PartRun {
  /** These are the part's findings on the student's own files. */
  readonly findings: readonly Finding[];
  readonly texts: ReadonlyMap<string, Buffer>;
}

export function listUnwrittenFiles(
  lab: Lab, part: LabPart | undefined, {findings, texts}: PartRun,
): readonly string[] {
  const failedFiles = findings
    .filter(({verdict}) => verdict !== 'passed')
    .map(({task}) => `${task.definition.options.module}.ts`);
  return (part?.goesOnIn ?? [])
    .filter(file => firstLabWith(file) < lab.number && failedFiles.includes(file))
    .filter(file => {
      const text = texts.get(file)?.toString('utf8');
      if (text === undefined) return true;
      return findInSource(text, OpenTodoFinder)?.includes(lab.number) === true;
    });
}

/** Lists the labs of the calls of `todo`, except for one that was left after a `return`. */
class OpenTodoFinder {
  /** The grader has the whole package. */
  private readonly ts: typeof TypeScript;

  constructor(parser: Parser, private readonly nodes: readonly TypeScript.Node[]) {
    this.ts = parser as typeof TypeScript;
  }

  find(): readonly number[] {
    const {ts} = this;
    return this.nodes.filter(ts.isCallExpression)
      .filter(({expression}) => ts.isIdentifier(expression) && expression.text === 'todo')
      .filter(call => !this.followsReturn(call))
      .map(call => Number(call.arguments[0]?.getText()));
  }

  private followsReturn(call: TypeScript.Node): boolean {
    const {ts} = this;
    const block = ts.findAncestor(call, ts.isBlock);
    const earlier = block?.statements.filter(({end}) => end <= call.pos) ?? [];
    return earlier.some(ts.isReturnStatement);
  }
}
