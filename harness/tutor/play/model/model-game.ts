/**
 * The words of `play` for the model: `model`, `break-RULE`, and stories that name the model.
 *
 * Read next: ../play-command.ts; demonstrations.ts.
 */
import {wholeNumber} from '../../../cli/options';
import {fileSystem} from '../../../host/surroundings';
import type {Subject} from '../../../scenario/subject';
import type {AnyAct, Story} from '../../../scenario/stories/story';
import {WrongUse} from '../../../system/wrong-use';
import type {Recording} from '../recordings';
import {recordDemonstration} from './demonstrations';
import {MODEL_LAB, MODEL_PROGRAM, modelSubject} from './model-subject';
import {MODEL_RULES} from './rules';

export const MODEL_WORD = 'model';

export interface ModelOptions {
  readonly servers?: string;
  /** Each item has names of rules, with commas between them. */
  readonly off?: readonly string[];
}

export function emptyModelStory({servers = '3', off = []}: ModelOptions): Story<AnyAct> {
  return {
    lab: MODEL_LAB,
    servers: wholeNumber(servers, '--servers', 1, 9),
    // PowerShell turns the commas into spaces.
    rulesOff: [...new Set(off.flatMap(names => names.split(/[, ]+/)))],
    acts: [],
  };
}

/** @throws WrongUse if the model cannot play the story. */
export function modelForStory({lab, scenario, rulesOff = []}: Story<AnyAct>): Subject {
  expectModel();
  if (lab !== MODEL_LAB || scenario !== undefined) {
    throw new WrongUse(`a story for the model begins like this: "lab ${MODEL_LAB}, 3 servers"`);
  }
  const switches = rulesOff.length === 0 ? 'with all rules' : `without ${rulesOff.join(', ')}`;
  return {...modelSubject(rulesOff), name: `the model, ${switches}`};
}

/** Returns the rule of a word such as 'break-majority', whether or not the model has it. */
export function ruleToBreak(word: string): string | undefined {
  return /^break-([\w-]*)$/.exec(word)?.[1];
}

/** @throws WrongUse if the model has no such rule. */
export async function demonstrationRecording(rule: string): Promise<Recording> {
  expectModel();
  const {off, on} = await recordDemonstration(rule);
  const {label} = MODEL_RULES.find(({name}) => name === rule)!;
  return {
    name: `break-${rule}`,
    title: label,
    lab: MODEL_LAB,
    runs: [off, on],
    whoseRun: 'This is the model, first without the rule and then with it. ' +
      `To try it yourself: npx flotilla play model --off ${rule}`,
  };
}

/** Adds the way to the model to a message, if this copy has the model. */
export function withModelOffer(message: string): string {
  if (!fileSystem.exists(MODEL_PROGRAM)) return message;
  return `${message}; "npx flotilla play model" needs no code of yours`;
}

function expectModel(): void {
  if (fileSystem.exists(MODEL_PROGRAM)) return;
  throw new WrongUse('this copy has no model, because you write Raft from scratch');
}
