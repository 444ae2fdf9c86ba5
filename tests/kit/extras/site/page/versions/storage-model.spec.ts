/** Two tabs edit, delete and reload while the browser drops keys. A model says what must stay. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import crypto from 'node:crypto';
import {bySize} from '../../../../full-size';
import {FakeStorage, GIVEN, versionTexts} from './fake-storage';
import type {Tab} from './fake-storage';

const ACTIONS = fc.array(fc.record({
  kind: fc.constantFrom('paste', 'paste', 'reset', 'record', 'discard', 'drop', 'clear', 'reload'),
  tab: fc.nat(1),
  name: fc.constantFrom('log.ts', 'terms.ts', 'added.ts'),
  choice: fc.nat(99),
}), {minLength: 10, maxLength: 40, size: 'max'});
type Action = (typeof ACTIONS extends fc.Arbitrary<infer List> ? List : never)[number];

/** This is room for all files and the record, and for about two versions. */
const TIGHT_QUOTA = 1400;

class Session {
  readonly tabs: Tab[];
  readonly editsByName = new Map<string, string>();
  readonly kept = new Set<string>();
  record: number | undefined;

  constructor(readonly browser: FakeStorage) {
    this.tabs = [browser.openTab(), browser.openTab()];
  }

  act({kind, tab, name, choice}: Action, position: number): void {
    const {storage, work} = this.tabs[tab]!;
    const {browser, editsByName, kept} = this;
    const before = editsByName.get(name);
    if (before !== undefined && ['paste', 'reset'].includes(kind)) kept.add(before);
    if (kind === 'paste') {
      const text = crypto.createHash('sha512').update(String(position)).digest('hex');
      work.edit(name, text);
      editsByName.set(name, text);
    } else if (kind === 'reset') {
      work.replace(name, undefined);
      editsByName.delete(name);
    } else if (kind === 'record') {
      storage.write('record-1/1', position);
      this.record = position;
    } else if (kind === 'discard') {
      this.discardVersion(this.tabs[tab]!, choice);
    } else {
      if (kind === 'drop') browser.removeItem(browser.key(choice % browser.length) ?? '');
      if (kind === 'clear') browser.textsByKey.clear();
      storage.save();
      if (kind === 'reload') this.tabs[tab] = browser.openTab();
    }
    for (const other of this.tabs) other.storage.catchUp();
  }

  expectWhole(actor: Tab): void {
    const fresh = this.browser.openTab();
    for (const {storage, work} of [fresh, ...this.tabs]) {
      expect(work.texts).to.deep.equal({...GIVEN, ...Object.fromEntries(this.editsByName)});
      expect(storage.read('record-1/1')).to.equal(this.record);
    }
    const missing = actor.storage.listKeys().filter(key => fresh.storage.read(key) === undefined);
    expect(actor.storage.unsavedKeys).to.have.members(missing);
    if (this.browser.quota < Infinity) return;
    expect(versionTexts(fresh)).to.have.members([...this.kept]);
  }

  private discardVersion({work}: Tab, choice: number): void {
    const versions = work.versions.list();
    const version = versions[choice % versions.length];
    if (version === undefined) return;
    work.deleteVersion(version.key);
    for (const text of Object.values(version.texts)) this.kept.delete(text);
  }
}

describe('the site\'s storage', () => {
  for (const [room, quota] of Object.entries({ample: Infinity, little: TIGHT_QUOTA})) {
    it(`agrees with its model, with ${room} room`, async () => {
      await fc.assert(fc.property(ACTIONS, actions => {
        const session = new Session(new FakeStorage(quota));
        for (const [position, action] of actions.entries()) {
          session.act(action, position);
          session.expectWhole(session.tabs[action.tab]!);
        }
      }), {seed: 1, numRuns: bySize({usual: 40, full: 500})});
    });
  }
});
