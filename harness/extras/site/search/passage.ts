/**
 * A passage is the unit that the site's search finds: a section, a caption or a glossary's entry.
 *
 * Read next: site-passages.ts, which collects them; passage-index.ts, which searches them.
 */

export type PassageKind =
  'question' | 'glossary' | 'chapter' | 'step' | 'lecture' | 'caption' | 'manual' | 'links';

export interface Passage {
  readonly kind: PassageKind;
  /** The address starts at the site's top folder. */
  readonly address: string;
  /** This names the page that has the passage. */
  readonly place: string;
  readonly title: string;
  /** Each paragraph is a line. */
  readonly text: string;
  /** Predictions and folded hints can be found, but no excerpt shows them. */
  readonly folded: string;
}
