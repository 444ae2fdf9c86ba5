/** The site's workers get the rule table without its titles. */
import {expect} from 'chai';
import {listKitFiles, readKitFile} from '../../../../../harness/parts/kit-files';
import {RULE_TABLE} from '../../../../../harness/scenario/rules/table';
import {withoutRuleTitles} from '../../../../../harness/extras/site/engine/untitled-rules';

describe('the rules in the site\'s workers', () => {
  it('lose one line each, which is their title', () => {
    const files = listKitFiles('harness/scenario/rules/rows');
    const titled = new Map(files.map(file => [file, Buffer.from(readKitFile(file))]));
    const before = [...titled.values()].join('');
    const after = [...withoutRuleTitles(titled).values()].join('');
    expect(after).to.not.match(/\btitle:/);
    expect(before.split('\n').length - after.split('\n').length).to.equal(RULE_TABLE.size);
  });

  it('keep a column that shares a line with the title', () => {
    const line = Buffer.from('    title: \'A server errs\', harm: \'data\',\n');
    const untitled = withoutRuleTitles(new Map([['harness/scenario/rules/rows/raft.ts', line]]));
    expect([...untitled.values()].join('')).to.include('harm: \'data\',');
  });

  it('are the only files that lose a title', () => {
    const files = new Map([['labs/1-log/lab.ts', Buffer.from('    title: \'The log\',\n')]]);
    expect(withoutRuleTitles(files)).to.deep.equal(files);
  });
});
