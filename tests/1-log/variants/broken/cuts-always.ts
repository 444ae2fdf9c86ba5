/**
 * Broken: a request removes the entries after its last one, even without a conflict.
 *
 * Read next: ../answers.ts.
 */
import {modelWith} from '../answers';

export const model = modelWith({
  onEntries: {'nothing new': 'cut', 'older news': 'cut', 'news': 'cut'},
});
