/**
 * The declaration of a figure in a lab's chapter or page. pages/ has a file for each page.
 *
 * tests/kit/chapters/figures.long.spec.ts checks the figures. `npm run refresh` draws them.
 * Read next: moment.ts; sketch.ts.
 */
import type {Markup} from '../../feedback/report/markup';
import type {Mutant} from '../../../tests/kit/mutants/mutant';
import type {FigureView, Notes} from '../../tutor/player/figure-data';
import type {DiagramWording} from './diagram-rows';
import type {Extension} from './extensions';
import type {Moment} from './moment';

export type Claim = (moment: Moment) => boolean;

export interface RunFigure {
  /** The picture is `figures/NAME.svg`, beside the page. */
  readonly name: string;
  /**
   * Each comment of the story ends a step, and is its caption. A story that names the model runs on
   * it, and any other on the reference. A lecture's name stands for that lecture's story.
   */
  readonly story: string;
  /** The reference runs with this mistake: a mutant's id, or edits of one file. */
  readonly mistake?: string | Pick<Mutant, 'file' | 'edits'>;
  /**
   * A figure with a mistake must have this, which follows "Broken Raft:" in its heading. It is null
   * if the edits only simplify the picture. A rule that the model lacks needs no words here.
   * Above a prediction, it repeats the design that the chapter has stated, and not its effect.
   */
  readonly flaw?: string | null;
  /** The reference runs with these additions to Raft. */
  readonly extensions?: readonly Extension[];
  /** The picture shows the first step whose caption has these words. Default: the last step. */
  readonly at?: string;
  /** A wording stands for a time diagram. */
  readonly view: Exclude<FigureView, 'time'> | DiagramWording;
  readonly notes: Notes;
  /** This says in code what the notes and the page claim about the picture. */
  readonly shows: Claim;
  readonly hasProgress?: true;
  readonly hasConfirmed?: true;
  readonly prediction?: Prediction;
}

/** A prediction asks about the story's last step, which is drawn as `NAME-outcome.svg`. */
export interface Prediction {
  /** Each letter of the page has its claim about the last step. Exactly one must be true. */
  readonly choices: Readonly<Record<string, Claim>>;
  readonly notes: Notes;
}

/** A drawing shows a structure, and has no run. */
export interface Drawing {
  readonly name: string;
  /** A phone shows a width of up to 480 legibly. */
  readonly width: number;
  readonly height: number;
  readonly shapes: readonly Markup[];
}

export type Figure = RunFigure | Drawing;

export interface PageFigures {
  /** This is the page's path, from the kit's folder. */
  readonly page: string;
  readonly figures: readonly Figure[];
}
