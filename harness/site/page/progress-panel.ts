/**
 * Keeps the records of a student's runs, and shows them in the list of labs.
 *
 * Read next: ../../progress/standing.ts, which `flotilla status` uses too.
 */
import type {UnitRecord} from '../../progress/records';
import {nextOf, standingOf} from '../../progress/standing';
import type {Standing} from '../../progress/standing';
import type {RecordsByUnit} from '../engine/messages';
import type {SiteUnit} from '../site-data';
import {byId, makeTag} from './elements';
import type {SiteStorage} from './site-storage';

const RECORD = 'record-1/';

export class ProgressPanel {
  private readonly linksByUnit: ReadonlyMap<SiteUnit, HTMLElement>;

  constructor(readonly units: readonly SiteUnit[], private readonly storage: SiteStorage) {
    this.linksByUnit = new Map(units.map(unit => [unit, makeTag('a', {href: `#${unit.address}`})]));
    byId('labs').append(...this.linksByUnit.values());
    this.showStates();
    storage.onOtherTab(key => {
      if (key.startsWith(RECORD)) this.showStates();
    });
  }

  get records(): RecordsByUnit {
    return Object.fromEntries(this.storage.readAll<UnitRecord>(RECORD));
  }

  save(records: RecordsByUnit): void {
    for (const {id} of this.units) {
      if (Array.isArray(records[id]?.tests)) this.storage.write(RECORD + id, records[id]);
    }
    this.showStates();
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

  markCurrent(current: SiteUnit): void {
    for (const [unit, link] of this.linksByUnit) {
      link.ariaCurrent = String(unit === current);
      link.textContent = unit === current ? unit.heading : unit.heading.split(' · ')[0]!;
    }
    byId('labs').scrollLeft = this.linksByUnit.get(current)!.offsetLeft - innerWidth / 3;
  }

  private showStates(): void {
    for (const [unit, link] of this.linksByUnit) {
      const {state} = this.standing(unit);
      link.className = state;
      link.title = `${unit.heading}: ${state}`;
      link.ariaLabel = link.title;
    }
  }
}
