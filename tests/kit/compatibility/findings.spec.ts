/** Stored findings are read whole. */
import {expect} from 'chai';
import path from 'node:path';
import {Findings} from '../../../harness/instructor/reports/findings';
import {fixture} from './fixtures';

describe('findings of schema 1', () => {
  it('open with their pairs and doubts', () => {
    const findings = new Findings(path.dirname(fixture('findings-1', 'findings')));
    expect(findings.damaged).to.deep.equal([]);
    const [download, pair, tests] = findings.all();
    expect(download).to.deep.include({act: 'a1b2c3d4e5f6', leftBehind: ['0123456789ab']});
    expect(pair).to.deep.include({labs: [1], other: {name: '2025/zoe', share: 0.5}});
    expect(tests).to.deep.include({doubts: ['The reference solution fails course-two.']});
  });
});
