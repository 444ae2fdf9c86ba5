/**
 * Cuts a finished page into the plain texts of its sections.
 *
 * Read next: site-passages.ts.
 */
import {parse} from 'parse5';
import type {DefaultTreeAdapterTypes} from 'parse5';

type Element = DefaultTreeAdapterTypes.Element;
type HtmlNode = DefaultTreeAdapterTypes.Node;

const HEADING = /^h[1-4]$/;
const BLOCK = /^(p|li|div|tr|summary|dt|dd|h[56])$/;
const SKIPPED_TAGS =
  ['head', 'header', 'nav', 'template', 'script', 'noscript', 'figure', 'pre', 'thead'];
/** A prediction's choices are mostly false, and the others only lead the reader around. */
const SKIPPED_CLASSES = ['choices', 'label', 'onward', 'practice'];

export interface PageSection {
  /** The page's title has no id here, because its address is the page's own. */
  readonly id: string | undefined;
  readonly title: string;
  readonly isRow: boolean;
  text: string;
  folded: string;
}

/**
 * The first section has the page's title, and the text before the next heading. A table's row that
 * has an id is a section of its own, and its first cell is the title.
 */
export function readSections(page: string): readonly PageSection[] {
  const sections: PageSection[] = [];
  const rows: PageSection[] = [];
  const write = (text: string, {isFolded}: {readonly isFolded: boolean}): void => {
    const section = sections.at(-1);
    if (section !== undefined) section[isFolded ? 'folded' : 'text'] += text;
  };
  const visit = (node: HtmlNode, around: {readonly isFolded: boolean}): void => {
    if ('value' in node) return write(node.value.replace(/\s+/g, ' '), around);
    if (!('tagName' in node) || isSkipped(node)) return;
    if (HEADING.test(node.tagName) && !around.isFolded) {
      const id = sections.length === 0 ? undefined : readAttribute(node, 'id');
      sections.push({id, title: readText(node), isRow: false, text: '', folded: ''});
    } else if (node.tagName === 'tr' && readAttribute(node, 'id') !== undefined) {
      rows.push(readRow(node));
    } else {
      for (const child of node.childNodes) {
        visit(child, {isFolded: around.isFolded || hidesChild(node, child)});
      }
      if (BLOCK.test(node.tagName)) write('\n', around);
      if (node.tagName === 'td') write(isLastCell(node) ? '' : ' · ', around);
    }
  };
  for (const node of parse(page).childNodes) visit(node, {isFolded: false});
  return [...sections, ...rows].map(section =>
    ({...section, text: tidyLines(section.text), folded: tidyLines(section.folded)}));
}

function isSkipped(element: Element): boolean {
  if (element.tagName === 'ul' && hasOnlyLinksWithinPage(element)) return true;
  return SKIPPED_TAGS.includes(element.tagName) ||
    SKIPPED_CLASSES.some(name => hasClass(element, name));
}

/** A page's list of its own headings would match every search that one of them matches. */
function hasOnlyLinksWithinPage(node: HtmlNode): boolean {
  if (!('tagName' in node)) return readText(node).trim() === '';
  if (node.tagName === 'a') return readAttribute(node, 'href')?.startsWith('#') ?? false;
  return node.childNodes.every(hasOnlyLinksWithinPage);
}

function hidesChild(parent: Element, child: HtmlNode): boolean {
  if (hasClass(parent, 'prediction')) return true;
  return parent.tagName === 'details' && child.nodeName !== 'summary';
}

function readRow(row: Element): PageSection {
  const [title = '', text = ''] = listCells(row).map(readText);
  return {id: readAttribute(row, 'id'), title, isRow: true, text, folded: ''};
}

function listCells(row: DefaultTreeAdapterTypes.ParentNode): readonly HtmlNode[] {
  return row.childNodes.filter(child => child.nodeName === 'td');
}

function isLastCell(cell: Element): boolean {
  return cell === listCells(cell.parentNode!).at(-1);
}

function readText(node: HtmlNode): string {
  if ('value' in node) return node.value;
  return 'childNodes' in node ? node.childNodes.map(readText).join('') : '';
}

function tidyLines(text: string): string {
  return text.replace(/ +/g, ' ').replace(/\s*\n\s*/g, '\n').trim();
}

function hasClass(element: Element, name: string): boolean {
  return readAttribute(element, 'class')?.split(' ').includes(name) ?? false;
}

function readAttribute(element: Element, name: string): string | undefined {
  return element.attrs.find(attribute => attribute.name === name)?.value;
}
