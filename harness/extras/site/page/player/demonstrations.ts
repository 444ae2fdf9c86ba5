/**
 * Makes the film of "Show me": a run without a rule, and then its moves with the rule.
 *
 * Read next: ../../../../tutor/play/model/demonstrations.ts.
 */
import {FilmShow} from '../../../../tutor/player/page/film-show';
import {MODEL_RULES} from '../../../../tutor/play/model/rules';
import {loadPiece} from '../pieces';

export const DEMONSTRATION_ADDRESS = 'break-';

/** @param address such as 'break-majority'. */
export async function loadDemonstration(address: string): Promise<FilmShow> {
  const rule = address.slice(DEMONSTRATION_ADDRESS.length);
  const recorded = (await loadPiece('demonstrations')).find(found => found.rule === rule);
  if (recorded === undefined) throw new Error('This link names a rule that is not on this page.');
  const {label} = MODEL_RULES.find(({name}) => name === rule)!;
  return new FilmShow({
    name: address,
    title: 'the demonstration',
    isForNewcomers: true,
    runs: [
      {...recorded.off, chapter: `Without the rule “${label}”`, rulesOff: [rule]},
      {...recorded.on, chapter: `The same moves with the rule “${label}”`},
    ],
  });
}
