/**
 * Turns Markdown into HTML for the site.
 *
 * Promises: a link leads to a page of the site, or opens a new tab. Any other becomes its text.
 * Read next: lab-pages.ts; chapters/chapter-markup.ts.
 */
import {Marked} from 'marked';
import type {RendererObject} from 'marked';
import {headingAnchor} from '../../handout/book/book-links';
import {constant, html} from '../../feedback/report/markup';
import type {Markup} from '../../feedback/report/markup';

/** The site leaves out remarks of the form '(at a terminal, …)'. */
const FOR_TERMINALS = /\s\(at\s+a\s+terminal,[^()]*\)/gi;
/** A figure cannot stand inside a paragraph. */
const LONE_FIGURE = /<p>(<figure[^]*?<\/figure>)<\/p>/g;
/** A page keeps the address of a renamed heading with `<a id="old-name"></a>`. */
const OLD_ADDRESS = /(?<=^<a id=")/;

export interface MarkdownOptions {
  /** Gives undefined if the site lacks the link's target. */
  findAddress(href: string): string | undefined;
  drawImage(href: string, alt: string): Markup;
  /** Default: every page of the site opens in the same tab. */
  opensNewTab?(address: string): boolean;
  /** A heading's id begins with this. */
  readonly idPrefix?: string;
  /** Each row of a table gets an id from its first cell, such as `word-split-vote`. */
  readonly namesRows?: boolean;
}

export function renderMarkdown(markdown: string, options: MarkdownOptions): string {
  // Markdown ignores backticks on the line right below an HTML tag.
  const text = markdown.replaceAll('</summary>', '</summary>\n\n').replace(FOR_TERMINALS, '');
  const page = new Marked({renderer: createRenderer(options)}).parse(text, {async: false});
  return page.replace(LONE_FIGURE, '$1');
}

export {headingAnchor};

function createRenderer(options: MarkdownOptions): RendererObject {
  return {
    heading({depth, text, tokens}) {
      const id = `${options.idPrefix ?? ''}${headingAnchor(text)}`;
      return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
    },
    html({text}) {
      return text.replace(OLD_ADDRESS, options.idPrefix ?? '');
    },
    tablerow({text}) {
      const word = /^<td[^>]*>(.*?)<\/td>/.exec(text)?.[1]?.replace(/<[^>]*>/g, '');
      if (options.namesRows !== true || word === undefined) return false;
      return `<tr id="word-${headingAnchor(word)}">\n${text}</tr>\n`;
    },
    link({href, tokens}) {
      const label = constant(this.parser.parseInline(tokens));
      if (/^(https?|mailto):/.test(href)) {
        return String(html`<a href="${href}" target="_blank" rel="noreferrer">${label}</a>`);
      }
      const address = options.findAddress(href);
      if (address === undefined) return String(label);
      const target = options.opensNewTab?.(address) === true ? constant(' target="_blank"') : '';
      return String(html`<a href="${address}"${target}>${label}</a>`);
    },
    image({href, text}) {
      return String(options.drawImage(href, text));
    },
  };
}
