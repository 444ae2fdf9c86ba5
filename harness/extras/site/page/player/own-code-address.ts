/**
 * The address at which the front page starts "Run my code" by itself.
 *
 * Read next: front-page.ts.
 */

export const OWN_CODE_ADDRESS = 'run-my-code';
/** This link works from the labs' page. */
export const RUN_MY_CODE_LINK = `play.html#${OWN_CODE_ADDRESS}`;
