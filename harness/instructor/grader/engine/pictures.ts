/**
 * Which failures of a lab get a picture: the first ones, and one for each table.
 *
 * Promises: the same ones, however many runs a lab was found in.
 * Read next: run-tasks.ts, which has them drawn.
 */
import type {Finding} from './finding';
import type {Task} from './tasks';

const PICTURES_A_LAB = 4;

/** Asked for one failure after the other. */
export class Pictures {
  private readonly pictured = new Set<string>();

  isNext({lab, definition}: Task): boolean {
    const table = `${lab.number} ${definition.name.replace(/-\d+$/, '')}`;
    const drawn = [...this.pictured].filter(one => one.startsWith(`${lab.number} `)).length;
    if (drawn >= PICTURES_A_LAB || this.pictured.has(table)) return false;
    this.pictured.add(table);
    return true;
  }
}

/** Runs of a part of a lab each draw their first failures. */
export function withFewPictures(findings: readonly Finding[]): readonly Finding[] {
  const pictures = new Pictures();
  return findings.map(finding => {
    const {picture: _picture, ...told} = finding.told;
    // Only a failure whose text may be told has a picture.
    return told.text === undefined || pictures.isNext(finding.task) ? finding : {...finding, told};
  });
}
