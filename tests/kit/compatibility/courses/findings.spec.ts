/** Stored findings are read whole. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {findRosterWarning, withoutTellingNotes} from '../../../../harness/gradebook/journal/doubts';
import type {DownloadFinding} from '../../../../harness/gradebook/journal/doubts';
import {Findings} from '../../../../harness/gradebook/reports/findings';
import {fixture} from '../fixtures';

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

describe('a stored warning about twelve submissions that a roster lacks', () => {
  const line = fs.readFileSync(fixture('roster-warning-1', 'doubt.jsonl'), 'utf8');
  const {finding} = JSON.parse(line) as {finding: DownloadFinding};

  it('has all their names', () => {
    expect(findRosterWarning(finding)!.names).to.have.lengthOf(12);
    expect(finding.warnings).to.include(findRosterWarning(finding)!.warning);
  });

  it('is known by its words if an earlier kit has stored no names', () => {
    const {notInRoster, ...older} = finding;
    expect(findRosterWarning(older)!.warning).to.equal(notInRoster!.warning);
    expect(findRosterWarning(older)!.names).to.include.members(notInRoster!.names.slice(0, 10));
  });

  for (const name of ['sender-a', 'sender-l']) {
    it(`loses the name of the forgotten ${name}`, () => {
      const rest = withoutTellingNotes(finding, text => text === name);
      expect(JSON.stringify(rest)).not.to.include(name);
    });
  }
});
