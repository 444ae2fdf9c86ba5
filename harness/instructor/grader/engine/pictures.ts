/**
 * Which failures of a lab get a picture: the first of each rule, for the first few rules.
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

  isNext({lab}: Task, rule: string): boolean {
    const mistake = `${lab.number} ${rule}`;
    const drawn = [...this.pictured].filter(one => one.startsWith(`${lab.number} `)).length;
    if (drawn >= PICTURES_A_LAB || this.pictured.has(mistake)) return false;
    this.pictured.add(mistake);
    return true;
  }
}

/** Runs of a part of a lab each draw their first failures. */
export function withFewPictures(findings: readonly Finding[]): readonly Finding[] {
  const pictures = new Pictures();
  return findings.map(finding => {
    const {picture: _picture, recording: _recording, ...told} = finding.told;
    // Only a failure whose text may be told has a picture.
    if (told.text === undefined) return finding;
    return pictures.isNext(finding.task, told.rule ?? '') ? finding : {...finding, told};
  });
}
