/**
 * `flotilla site`: writes the static files in which students do the labs in a browser.
 *
 * Promises: nothing is written unless the students' copy passes its check.
 * Read next: site-copy.ts; site-files.ts; site-folder.ts.
 */
import path from 'node:path';
import {EXIT} from '../../cli/exit-codes';
import {leave} from '../../cli/leave';
import {unlockedNames} from '../../handout/choice';
import type {Choice} from '../../handout/choice';
import {NotProved} from '../../handout/proof';
import {describeRecoverable} from '../../handout/recoverable-labs';
import {WrongUse} from '../../system/wrong-use';
import {proveDirectTests} from './direct-test-proof';
import {KIT_ZIP} from './kit-page';
import {findSiteCopy, zipSiteCopy} from './site-copy';
import type {SiteOptions} from './site-copy';
import {OPENING_PAGES} from './site-data';
import type {OpeningPage} from './site-data';
import {buildSite} from './site-files';
import {checkSiteFolder, writeSite} from './site-folder';

export async function siteCommand(folder: string, options: SiteOptions): Promise<void> {
  const openOn = readOpeningPage(options.openOn);
  checkSiteFolder(folder);
  try {
    const copy = findSiteCopy(options);
    await proveDirectTests(copy.choice.labs);
    const {files, start} = await buildSite(copy, openOn);
    writeSite(folder, new Map<string, string | Buffer>([[KIT_ZIP, zipSiteCopy(copy)], ...files]));
    const lines = [`The site has these labs: ${start.units.map(unit => unit.id).join(', ')}.`];
    if (start.otherLabs.length > 0) {
      lines.push(`Only on the command line: ${start.otherLabs.join(', ')}.`);
    }
    lines.push(
      `Every visitor can download its students' copy, ${KIT_ZIP}.`,
      ...describeSolutions(copy.choice),
      `Open ${path.join(folder, 'index.html')}, or put the folder on any web host.`);
    process.stdout.write(`${lines.join('\n')}\n`);
  } catch (error) {
    if (!(error instanceof NotProved)) throw error;
    process.stderr.write(`flotilla: the site was not made, because ${error.message}\n`);
    await leave(EXIT.failed);
  }
  await leave(EXIT.passed);
}

/** Says which solutions a site publishes, in its scripts or in its zip. */
export function describeSolutions(choice: Choice): readonly string[] {
  const lines: string[] = [];
  const unlocked = unlockedNames(choice).join(', ');
  if (unlocked !== '') lines.push(`It has the solutions of the unlocked labs: ${unlocked}.`);
  const recoverable = describeRecoverable(choice);
  if (recoverable !== undefined) lines.push(recoverable);
  if (lines.length > 0) return lines;
  return ['It has passed the check of a students\' copy for solutions and hidden tests.'];
}

function readOpeningPage(name = 'play'): OpeningPage {
  const page = OPENING_PAGES.find(known => known === name);
  if (page !== undefined) return page;
  throw new WrongUse(`--open-on takes ${OPENING_PAGES.join(' or ')}, not ${JSON.stringify(name)}`);
}
