/** Graders that run side by side as root never share a user, because each ends its users. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import sinon from 'sinon';
import {claimPlace, isRoot} from '../../../../harness/grade/sandbox/place';
import type {Place} from '../../../../harness/grade/sandbox/place';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {skipBecause} from '../../skip';

/** No other test asks for this place. */
const SLOT = 185;

describe('two graders with different temporary folders', () => {
  const places: Place[] = [];
  let folder = '';

  function claimElsewhere(): Place {
    sinon.stub(os, 'tmpdir').returns(folder);
    return claimPlace(SLOT);
  }

  beforeEach(function () {
    if (!isRoot()) skipBecause(this, 'needs root');
    folder = fs.mkdtempSync('/tmp/flotilla-other-');
    fs.chmodSync(folder, 0o755);
  });
  afterEach(() => {
    sinon.restore();
    for (const place of places.splice(0)) place.leave();
    if (folder !== '') removeFolder(folder);
  });

  it('get different users', () => {
    const first = claimPlace(SLOT);
    const second = claimElsewhere();
    places.push(first, second);
    expect(second.folder).to.include(folder);
    expect(second.group).not.to.equal(first.group);
  });

  it('get the same users one after the other', () => {
    const first = claimPlace(SLOT);
    first.leave();
    const second = claimElsewhere();
    places.push(second);
    expect(second.group).to.equal(first.group);
  });
});
