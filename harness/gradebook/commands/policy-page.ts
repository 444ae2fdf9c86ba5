/**
 * Where the page about policies lies, as a person opens it from the folder they are in.
 *
 * Promises: the path is right for an installed kit, too, whose pages are in node_modules.
 * Read next: docs/policy.md.
 */
import {manualPage} from '../../cli/manual-page';

export const POLICY_PAGE = manualPage('policy.md');
