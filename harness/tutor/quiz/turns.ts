/**
 * Decides which idea of a lab is asked about next, and with which template.
 *
 * Promises: ideas take turns, and the main idea goes first. No template comes a second time until
 * the unused ones have been tried for a long time.
 * Read next: make-questions.ts.
 */
import type {Template} from '../../scenario/quiz-idea';
import type {Chance} from '../../world/chance';
import type {QuestionSource} from './question-source';

/** So many draws without a question weigh as much as one question about that idea. */
const DRAWS_PER_TURN = 8;
/** After so many draws in a row without a question, templates may be used once more. */
const DRAWS_BEFORE_REPEAT = 45;
/** The probability that only an idea's most typical template is tried. */
const TYPICAL_ONLY = 0.5;
const MAIN_IDEA_LEAD = 0.5;

export class Turns {
  /** The number of questions from each source. A draw without a question adds a fraction. */
  private readonly turns = new Map<QuestionSource, number>();
  private vainDraws = 0;

  /** @param used the templates of this round, also those of the sheet's other labs. */
  constructor(
    sources: readonly QuestionSource[], private readonly chance: Chance,
    private readonly used: Set<Template>,
  ) {
    for (const source of chance.shuffle(sources)) {
      this.turns.set(source, source === sources[0] ? -MAIN_IDEA_LEAD : 0);
    }
  }

  /** The source to draw from. Undefined if all are dropped. */
  next(): QuestionSource | undefined {
    const waiting = (): readonly QuestionSource[] => [...this.turns]
      .sort(([, one], [, other]) => one - other).map(([source]) => source)
      .filter(({idea}) => idea.templates.some(template => !this.used.has(template)));
    if (++this.vainDraws > DRAWS_BEFORE_REPEAT || waiting().length === 0) {
      this.used.clear();
      this.vainDraws = 0;
    }
    const [source] = waiting();
    if (source !== undefined) this.turns.set(source, this.turns.get(source)! + 1 / DRAWS_PER_TURN);
    return source;
  }

  /** The templates to try for a source, in order. */
  templatesFor({idea}: QuestionSource): readonly Template[] {
    const templates: readonly Template[] = idea.templates;
    const unused = templates.filter(template => !this.used.has(template));
    return unused[0] === templates[0] && this.chance.happens(TYPICAL_ONLY)
      ? unused.slice(0, 1) : this.chance.shuffle(unused);
  }

  asked(source: QuestionSource, template: Template): void {
    this.turns.set(source, this.turns.get(source)! + 1);
    this.used.add(template);
    this.vainDraws = 0;
  }

  /** The source needs a function that is not written. */
  drop(source: QuestionSource): void {
    this.turns.delete(source);
  }
}
