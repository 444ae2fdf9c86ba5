/**
 * Keeps the records of a student's runs, and works out how far each lab is.
 *
 * Read next: ../../progress/standing.ts, which `flotilla status` uses too.
 */
import type {UnitRecord} from '../../progress/records';
import {nextOf, standingOf} from '../../progress/standing';
import type {Standing} from '../../progress/standing';
import type {RecordsByUnit} from '../engine/messages';
import type {SiteUnit} from '../site-data';
import type {SiteStorage} from './site-storage';

const RECORD = 'record-1/';

export class ProgressPanel {
  constructor(
    readonly units: readonly SiteUnit[],
    private readonly storage: SiteStorage,
    private readonly onChange: () => void,
  ) {
    storage.onOtherTab(key => {
      if (key.startsWith(RECORD)) this.onChange();
    });
  }

  get records(): RecordsByUnit {
    return Object.fromEntries(this.storage.readAll<UnitRecord>(RECORD));
  }

  save(records: RecordsByUnit): void {
    for (const {id} of this.units) {
      if (Array.isArray(records[id]?.tests)) this.storage.write(RECORD + id, records[id]);
    }
    this.onChange();
  }

  /** Only the worker knows whether files have changed since. */
  standing(unit: SiteUnit): Standing {
    try {
      return standingOf(unit, this.storage.read(RECORD + unit.id), {});
    } catch {
      this.storage.free(RECORD + unit.id);
      return standingOf(unit, undefined, {});
    }
  }

  nextStep(unit: SiteUnit): number | undefined {
    return nextOf([this.standing(unit)])?.step?.number;
  }
}
