/**
 * A source of questions: it draws something that has happened, and knows kinds of questions about
 * it.
 *
 * Read next: question-sources.ts, which lists them by lab; make-questions.ts.
 */
import type {Outcome} from '../scenario/outcome';
import type {Chance} from '../world/chance';
import type {AskingCode, MadeQuestion} from './question';
import type {Evidence} from './second-run';
import type {PlayedCode} from './what-happens';

/** Everything that boxes were given and did until the moment that is asked about. */
export interface WithPast {
  readonly past: readonly Evidence[];
}

/** @typeParam D undefined if the run has not come to its end, or leaves nothing to ask. */
export interface DrawnRun<D> {
  readonly outcome: Outcome;
  readonly drawn: D | undefined;
  /** An exception of the code that did not end the run, as a sentence. */
  readonly fault?: string;
}

export interface DrawnScene extends WithPast {
  /** Undefined if this kind of question does not fit here. */
  ask(kind: string, code: AskingCode): Promise<MadeQuestion | undefined>;
}

export interface QuestionSource {
  /** Kinds of questions that it can have; fewer, once a function is known to be missing. */
  readonly kinds: readonly string[];
  draw(chance: Chance, code: PlayedCode): Promise<DrawnRun<DrawnScene>>;
}

type Draw<D> = (chance: Chance, code: PlayedCode) => Promise<DrawnRun<D>>;
type Kinds<D> = Readonly<Record<string,
  (asking: AskingCode & D) => Promise<MadeQuestion | undefined>>>;

export function sourceWith<D extends WithPast>(draw: Draw<D>, kinds: Kinds<D>): QuestionSource {
  return {
    kinds: Object.keys(kinds),
    draw: async (chance, code) => {
      const {drawn, ...run} = await draw(chance, code);
      return {
        ...run, drawn: drawn && {
          past: drawn.past,
          ask: async (kind, asking) => kinds[kind]?.({...asking, ...drawn}),
        },
      };
    },
  };
}

/** Any of several sources by turns. One that needs a missing function is left out from then on. */
export function anyOf(sources: readonly QuestionSource[]): QuestionSource {
  let written = sources;
  return {
    get kinds() {
      return [...new Set(written.flatMap(({kinds}) => kinds))];
    },
    draw: async (chance, code) => {
      for (;;) {
        const source = written.length === 1 ? written[0]! : chance.pick(written);
        const run = await source.draw(chance, code);
        if (run.outcome.verdict !== 'not written' || written.length === 1) return run;
        written = written.filter(one => one !== source);
      }
    },
  };
}
