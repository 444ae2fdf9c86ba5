/**
 * Turns the Markdown pages of a students' copy into HTML for the site.
 *
 * Promises: a link leads to a page of the site, or opens a new tab. Any other becomes its text.
 * No image comes from another host.
 * Read next: page/reader.ts.
 */
import {Marked} from 'marked';
import type {RendererObject} from 'marked';
import path from 'node:path';
import type {CopyFiles} from '../instructor/handout/copy-files';
import {constant, html} from '../report/markup';
import {decodeSavedText} from '../system/saved-text';
import type {SiteUnit, Texts} from './site-data';

/** The site leaves out remarks of the form '(at a terminal, …)'. */
const FOR_TERMINALS = /\s\(at\s+a\s+terminal,[^()]*\)/gi;

/** Renders the units' pages, the handout, and all pages that these lead to. */
export function renderPages(
  copy: CopyFiles, units: readonly SiteUnit[], otherPages: readonly string[] = [],
): Texts {
  const pages: Record<string, string> = {};
  const files = new Set([...units.map(unit => unit.page), 'HANDOUT.md', ...otherPages]);
  // Iterating over a set also visits the items that are added meanwhile.
  for (const file of files) {
    const resolve = (link: string): string => path.posix.join(path.posix.dirname(file), link);
    const findAddress = (href: string): string | undefined => {
      const [link, anchor] = href.split('#');
      const target = link ? resolve(link) : file;
      if (!target.endsWith('.md') || !copy.has(target)) return undefined;
      files.add(target);
      if (anchor !== undefined) return `#${target}:${anchor}`;
      return `#${units.find(unit => unit.page === target)?.address ?? target}`;
    };
    const renderer = createRenderer(findAddress, link => copy.get(resolve(link)));
    // Markdown ignores backticks on the line right below an HTML tag.
    const text = decodeSavedText(copy.get(file) ?? Buffer.of())
      .replaceAll('</summary>', '</summary>\n\n')
      .replace(FOR_TERMINALS, '');
    pages[file] = new Marked({renderer}).parse(text, {async: false});
  }
  return pages;
}

function createRenderer(
  findAddress: (href: string) => string | undefined, read: (link: string) => Buffer | undefined,
): RendererObject {
  return {
    heading({depth, text, tokens}) {
      const anchor = text.toLowerCase().replace(/[^\w -]/g, '').replaceAll(' ', '-');
      const tag = `h${depth}`;
      return `<${tag} id="page-${anchor}">${this.parser.parseInline(tokens)}</${tag}>\n`;
    },
    link({href, tokens}) {
      const label = constant(this.parser.parseInline(tokens));
      if (/^(https?|mailto):/.test(href)) {
        return String(html`<a href="${href}" target="_blank" rel="noreferrer">${label}</a>`);
      }
      const address = findAddress(href);
      return String(address === undefined ? label : html`<a href="${address}">${label}</a>`);
    },
    image({href, text}) {
      const bytes = read(href)?.toString('base64');
      if (bytes === undefined) return String(html`${text}`);
      const type = path.extname(href).slice(1).replace('svg', 'svg+xml');
      return String(html`<img alt="${text}" src="data:image/${type};base64,${bytes}">`);
    },
  };
}
