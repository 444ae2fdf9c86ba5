/** The grader lists code that was pasted from the kit, and no honest solution. */
import {expect} from 'chai';
import {transformSync} from 'esbuild';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {feedbackOf} from '../../../../harness/gradebook/reports/feedback';
import {pastedCodeLines} from '../../../../harness/gradebook/reports/pasted-code';
import {gradeSubmission} from '../../../../harness/gradebook/grading/one-submission';
import {huntedLab} from '../../../../harness/handout/hunt/hunted-builds';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {listKitFiles, readKitFile} from '../../../../harness/parts/kit-files';
import {findLab} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {pagesOf, textOf} from './html/made-pages';
import {foundLab, foundLine, madeRun, standingFrom} from '../grading/made-grades';
import {DISGUISES, isListed} from '../../handout/pasted/pasted-disguises';

const SHIPPED =
  require('../../../../harness/handout/pasted/shipped-builds.json') as
    Record<string, string[]>;

describe('code that was pasted from the kit', () => {
  for (const [title, disguise] of Object.entries(DISGUISES)) {
    it(`is found in the builds of all releases and of hunts: ${title}`, () => {
      const builds = [
        ...Object.values(SHIPPED).flat(),
        ...Object.values(huntedLab(findLab('5')).right),
      ];
      expect(builds.map(disguise).filter(code => !isListed(code))).to.deep.equal([]);
    });
  }

  const givenFiles = [
    'tests/1-log/variants/answers.ts', 'harness/raft/given/kit-records.ts',
    'harness/guests/model/raft-model.ts',
  ];
  for (const file of givenFiles) {
    it(`is found in ${file}, also without its types`, () => {
      expect(isListed(readKitFile(file))).to.equal(true);
      expect(isListed(transformSync(readKitFile(file), {loader: 'ts'}).code)).to.equal(true);
    });
  }

  it('is not found in honest solutions', () => {
    const files = ['reference', 'skeleton', 'tests/kit/alternatives', 'tests/kit/mutants']
      .flatMap(listKitFiles).filter(file => file.endsWith('.ts'));
    expect(files).to.have.length.above(100);
    expect(files.filter(file => isListed(readKitFile(file)))).to.deep.equal([]);
  });

  it('is found by a grading, with its line, and keeps its points', async () => {
    const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-pasted-'));
    try {
      const place = path.join(folder, 'ada');
      fs.mkdirSync(place);
      const log = `// @ts-nocheck\n/*\n*/\n${SHIPPED['log.ts']![0]}`;
      fs.writeFileSync(path.join(place, 'log.ts'), log);
      const grade = await gradeSubmission({name: 'ada', path: place}, {
        labs: [findLab('1')], only: ['empty'], policy: DEFAULT_POLICY,
        workFolder: folder, slot: 0, sandbox: {require: false},
      });
      expect(pastedCodeLines([grade]).join()).to.match(/^Needs a look: ada .* log\.ts:4$/);
      expect(grade.total).to.be.above(0);
      expect(pastedCodeLines([feedbackOf(grade)])).to.deep.equal([]);
    } finally {
      removeFolder(folder);
    }
  });

  it('goes from the journal to the class page, and changes no total', () => {
    const pastedCode = [{file: 'log.ts', firstLine: 3, lastLine: 40}];
    const {grades} = standingFrom(madeRun(['ada', 'ben'], {labs: [1]}),
      foundLine('ada', [{...foundLab(1, 5), pastedCode}]), foundLine('ben', [foundLab(1, 5)]));
    const pages = pagesOf(grades);
    expect(textOf(pages.get('report/index.html')!))
      .to.match(/Before you upload.*ada.*log\.ts:3-40/s);
    expect(pages.get('feedback/ada.html')).to.not.include('log.ts:3-40');
    expect(grades[0]!.total).to.equal(grades[1]!.total);
  });
});
