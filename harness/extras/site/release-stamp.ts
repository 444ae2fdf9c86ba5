/**
 * Ties a script to its release.
 *
 * Promises: a script runs only in a page of its own release. A script that was cut short is a
 * syntax error, so it neither runs nor reports a release.
 * Read next: page/hosting/site-scripts.ts.
 */

/** The first release's page does not check its scripts, so they have to tell its visitor. */
const TELL_FIRST_RELEASE = `if (!document.querySelector('script[data-options]')) {
document.getElementById('notice')?.replaceChildren('This site has a newer release. Please reload.');
}`;

export function stampScript(script: string, version: string): string {
  return `"use strict";{
document.currentScript.dataset.release = '${version}';
if (document.body.dataset.version === '${version}') {
${script}
} else ${TELL_FIRST_RELEASE}
}
`;
}
