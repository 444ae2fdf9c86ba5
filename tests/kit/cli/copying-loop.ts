/** A log whose endless loop copies an array in each turn. No counter sees such a copy. */
import {readKitFile} from '../../../harness/parts/kit-files';

const LOOP = '    while (this.entries.length > position) this.entries.slice(0, -1);';

export const COPYING_LOG =
  readKitFile('reference/log.ts').replace('    this.entries.length = position;', LOOP);
export const LOOP_LINE = COPYING_LOG.split('\n').indexOf(LOOP) + 1;
