/**
 * A student's code on the instructor's page, and links from failures to its lines.
 *
 * Promises: each lab shows the hand-in that counts for it, and a file that several labs share is
 * there once. Only lines that are linked to have markup, so a page grows by little more than the
 * code.
 * Read next: submission-page.ts.
 */
import {findLab} from '../../../scenario/labs';
import {isFileOfLab} from '../../../submission/file-rule';
import type {GradedTexts} from '../../../submission/checksum';
import {belongsToLab} from '../../grader/engine/lab-files';
import type {LabGrade} from '../../points/grade';
import type {Content} from './markup';
import {NOTHING, brief, briefLines, constant, html} from './markup';

const FILE_MAX = {lines: 2000, columns: 200};
const PLACE = /(skeleton\/[\w./-]+:\d+)/;

interface ShownFile {
  readonly name: string;
  readonly text: string;
  readonly id: string;
  readonly labs: Set<number>;
  readonly linkedLines: Set<number>;
}

/** Turns the places in a text, such as 'skeleton/log.ts:12', into links. */
export type Linker = (lab: LabGrade, text: string) => Content;

export class CodeListing {
  private readonly files: ShownFile[] = [];
  private readonly textsByLab = new Map<number, GradedTexts>();

  constructor(labs: readonly LabGrade[], read: (checksum: string) => GradedTexts | undefined) {
    for (const {lab, checksum} of labs) {
      const texts = checksum === undefined ? undefined : read(checksum);
      if (texts === undefined) continue;
      this.textsByLab.set(lab, texts);
      const declared = findLab(String(lab));
      for (const name of texts.keys()) {
        if (belongsToLab(declared, name) || !isFileOfLab(name)) this.show(lab, name);
      }
    }
  }

  readonly link: Linker = ({lab}, text) => text.split(PLACE).map(piece => {
    const [, name = '', line] = /^skeleton\/(.+):(\d+)$/.exec(piece) ?? [];
    const file = this.show(lab, name);
    const number = Number(line);
    if (file === undefined || number < 1 || number > file.text.split('\n').length) return piece;
    file.linkedLines.add(number);
    return html`<a href="#${file.id}-${number}">${piece}</a>`;
  });

  get isEmpty(): boolean {
    return this.files.length === 0;
  }

  /** Call this after all links are made. */
  section(): Content {
    if (this.isEmpty) return NOTHING;
    return html`<section aria-labelledby="code"><h2 id="code">Code</h2>
${this.files.map(listing)}</section>`;
  }

  private show(lab: number, name: string): ShownFile | undefined {
    const bytes = this.textsByLab.get(lab)?.get(name);
    if (bytes === undefined) return undefined;
    const text = briefLines(bytes.toString('utf8').replaceAll('\r\n', '\n').trimEnd(), FILE_MAX);
    let file = this.files.find(known => known.name === name && known.text === text);
    if (file === undefined) {
      file = {name, text, id: `code-${this.files.length}`, labs: new Set(), linkedLines: new Set()};
      this.files.push(file);
    }
    file.labs.add(lab);
    return file;
  }
}

/** Not every browser unfolds an element to follow a link into it. */
function listing({name, text, id, labs, linkedLines}: ShownFile): Content {
  const lines = text.split('\n');
  const code = lines.map((line, index) => (linkedLines.has(index + 1)
    ? html`<span id="${id}-${index + 1}">${line}\n</span>` : `${line}\n`));
  return html`<details${constant(linkedLines.size > 0 ? ' open' : '')}><summary><code>${
    brief(name, 200)}</code> as graded in lab ${[...labs].join(', ')}</summary>
<div class="text code" role="group" tabindex="0" aria-label="Code: ${brief(name, 200)}"
><pre class="quiet" aria-hidden="true"
translate="no">${lines.map((_, index) => index + 1).join('\n')}</pre>
<pre translate="no">\n${code}</pre></div></details>`;
}
