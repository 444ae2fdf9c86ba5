/**
 * The source of the questions about one idea: it draws something that has happened, and fills
 * templates with it.
 *
 * Read next: question-sources.ts, which makes one for each idea; make-questions.ts.
 */
import type {Outcome} from '../../scenario/outcome';
import type {Idea, Template} from '../../scenario/quiz-idea';
import type {Chance} from '../../world/chance';
import type {AskingCode, MadeQuestion} from './question';
import type {Evidence} from './second-run';
import type {PlayedCode} from './what-happens';

/** Everything that boxes were given and did until the moment that is asked about. */
export interface WithPast {
  readonly past: readonly Evidence[];
  /** Sentences that every question about the moment begins with. */
  readonly preface?: string;
}

/** @typeParam D undefined if the run has not come to its end, or leaves nothing to ask. */
export interface DrawnRun<D> {
  readonly outcome: Outcome;
  readonly drawn: D | undefined;
  /** An exception of the code that did not end the run, as a sentence. */
  readonly fault?: string;
}

export interface DrawnScene extends WithPast {
  /** Undefined if this template does not fit here. */
  ask(template: Template, code: AskingCode): Promise<MadeQuestion | undefined>;
}

export interface QuestionSource {
  readonly idea: Idea;
  draw(chance: Chance, code: PlayedCode): Promise<DrawnRun<DrawnScene>>;
}

type Draw<D> = (chance: Chance, code: PlayedCode) => Promise<DrawnRun<D>>;
export type Templates<D> = {
  readonly [template in Template]?: (asking: AskingCode & D) => Promise<MadeQuestion | undefined>;
};

export function sourceWith<D extends WithPast>(
  idea: Idea, draw: Draw<D>, templates: Templates<D>,
): QuestionSource {
  return {
    idea,
    draw: async (chance, code) => {
      const {drawn, ...run} = await draw(chance, code);
      return {
        ...run, drawn: drawn && {
          ...drawn, ask: async (template, asking) => templates[template]?.({...asking, ...drawn}),
        },
      };
    },
  };
}
