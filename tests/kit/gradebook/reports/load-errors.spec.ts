/** The grader's texts tell code that does not load as the terminal does. */
import {expect} from 'chai';
import {groupText, groupsOf} from '../../../../harness/gradebook/reports/formats/groups';
import {summaryOf} from '../../../../harness/gradebook/reports/formats/summary';
import {withQuotedCode} from '../../../../harness/grade/cards/graded-quotes';
import {madeGrade, madeLab, madeScenario} from '../grading/made-grades';

describe('a graded file that does not load', () => {
  const reason = 'The tests cannot load skeleton/log.ts:1: a { is probably never closed.';
  const scenarios = ['a', 'b'].map(name => madeScenario({
    name, reason, verdict: 'failed', cause: 'fault', points: 0, token: `1-${name}-s1`,
    text: `${reason}\nHint    Add the }.`,
    card: {facts: [], places: [], brokenFile: {file: 'skeleton/log.ts', line: 1}},
  }));
  const made = madeGrade('ada', {
    labs: [{...madeLab(1, 0), scenarios}], typeErrors: ['skeleton/log.ts:3 TS1005: } expected.'],
  });
  const texts = new Map([['log.ts', Buffer.from('if (a) {\n  b();\n')]]);
  const grade: typeof made = Object.assign(made, withQuotedCode(made as never, texts));

  it('has its line and its hint once, and no replay', () => {
    const group = groupsOf(grade.labs[0]!)[0]!;
    for (const text of [groupText(group), summaryOf(grade, {showsTotal: true})]) {
      expect(text).to.match(/cannot load .*\n +> 1 \| if[^]*Hint +Add the }/);
      expect(text.match(/cannot load|Replay|Fix first/g)).to.deep.equal(['cannot load']);
    }
  });

  it('has no type error after its last line', () => {
    expect(grade.typeErrors).to.deep.equal(['skeleton/log.ts:2 TS1005: } expected.']);
  });
});
