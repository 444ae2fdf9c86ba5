/** Graders share folders, and one of them may have another date than the others. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import sinon from 'sinon';
import {
  claimPlace, isOpenTo, isRoot, sweepPlaces,
} from '../../../../harness/grade/sandbox/place';
import type {Place} from '../../../../harness/grade/sandbox/place';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

/** No other test asks for this place. */
const SLOT = 183;
const LONG_AGO = new Date('2001-01-01');

describe('a shared folder that looks old', () => {
  let temporary = '';
  let place: Place;
  let old = '';

  beforeEach(() => {
    const parent = isRoot() && !isOpenTo(os.tmpdir()) ? '/tmp' : os.tmpdir();
    temporary = fs.mkdtempSync(path.join(parent, 'flotilla-sweep-'));
    fs.chmodSync(temporary, 0o755);
    sinon.stub(os, 'tmpdir').returns(temporary);
    place = claimPlace(SLOT);
    old = path.join(place.shared, 'kit');
    fs.mkdirSync(old);
    fs.utimesSync(old, LONG_AGO, LONG_AGO);
  });
  afterEach(() => {
    sinon.restore();
    place.leave();
    removeFolder(temporary);
  });

  it('stays while another grader holds a place', () => {
    claimPlace(SLOT).leave();
    expect(fs.existsSync(old)).to.equal(true);
  });

  it('is swept once no grader holds a place, and a recent folder stays', () => {
    fs.mkdirSync(path.join(place.shared, 'recent'));
    place.leave();
    sweepPlaces();
    expect(fs.readdirSync(place.shared)).to.deep.equal(['recent']);
    expect(fs.readdirSync(path.dirname(place.shared))).to.deep.equal(['shared']);
  });
});
