/**
 * A hunt line by line, for those who live in a terminal.
 *
 * Read next: hunt.ts; play/terminal.ts.
 */
import type {Task} from '../play/terminal';
import type {Hunt} from './hunt';

export function taskInTerminal(hunt: Hunt): Task {
  return {
    help: `  hint              says what to watch, once you have tried a few actions

Each of these servers has the same mistake: ${hunt.title}. Make them break a rule.
`,
    answer: said => said === 'hint' ? `${hunt.hint}\n` : undefined,
    sawAct: async game => {
      await hunt.sawAct(game);
      const isNews = game.now.broken?.isNew === true || game.now.ended !== undefined;
      return isNews ? `${hunt.told.join('\n')}\n` : '';
    },
  };
}
