/** Writes the files that the manuals' command lines expect of their reader: a class of one. */
import {zipSync} from 'fflate';
import fs from 'node:fs';
import {listUnitExamples} from '../../../../harness/gradebook/similarity/unit-examples';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {copyFolder} from '../../../../harness/system/copy-folder';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import type {EditedKit} from './edited-kit';

/** An exam about labs 3 to 5 needs code of one of them. */
const SOLVED_FILES = ['log.ts', 'terms.ts', 'replication.ts'];
const DOWNLOADS = ['submissions', 'lab1', 'lab5', 'lab1-anonymous'];
const OUTPUTS = ['results', '../student-kit', '../student-kit.zip', '../my-raft', '../site'];
const ROSTER = 'file,id,name,email\nada,ada,Ada Lovelace,ada@uni.example\n';
const QUICK_POLICY = {labs: {2: {points: 0}, 4: {points: 0}, 6: {points: 0}, 7: {points: 0}}};

const TEXTS_BY_FILE: Readonly<Record<string, string>> = {
  'policy.json': JSON.stringify(QUICK_POLICY),
  'roster.csv': ROSTER,
  'corrected.csv': ROSTER,
  'gradebook.csv': 'Student,ID,SIS User ID,SIS Login ID,Section,Raft lab 1 (901),Raft (12345)\n' +
    'Points Possible,,,,,8,100\n"Lovelace, Ada",1,ada,ada,A,,\n',
  'worksheet.csv': 'Identifier,Full name,Email address,Status,Grade,Maximum Grade\n' +
    'Participant 1,Ada Lovelace,ada@uni.example,Submitted,,8\n',
  'my.story': 'lab 4, 3 servers\nS1 wins term 1 with the vote of S2\n',
};

export function writeReaderFiles(kit: EditedKit): void {
  for (const [file, text] of Object.entries(TEXTS_BY_FILE)) kit.write(file, text);
  const zipped: Record<string, Buffer> = {};
  for (const file of SOLVED_FILES) {
    const text = kit.read(`reference/${file}`);
    for (const download of DOWNLOADS) kit.write(`${download}/ada/skeleton/${file}`, text);
    zipped[`ada/skeleton/${file}`] = Buffer.from(text);
  }
  fs.writeFileSync(kit.at('download.zip'), zipSync(zipped));
  for (const {name, text} of listUnitExamples()) {
    if (name !== undefined) kit.write(`skeleton/${name}`, text);
  }
  kit.write('begun/log.ts', kit.read('reference/log.ts'));
  kit.type('npx flotilla course new ../course --zone UTC --students roster.csv');
  kit.type('npx flotilla course grade 3 download.zip --course ../course');
  kit.type('npm run grade -- submissions --policy policy.json --roster roster.csv --out parts');
}

/** Each line finds the results of one earlier run, and no students' copy. */
export function resetOutputs(kit: EditedKit, line: string): void {
  for (const output of OUTPUTS) removeFolder(kit.at(output));
  // A later line counts the answers to the last exam.
  if (/^(quiz --|course )exam/.test(line)) removeFolder(kit.at('exam'));
  // A student has written her tests of the log, and an instructor publishes the bare skeleton.
  const folder = /^(site|handout) /.test(line) ? 'skeleton' : 'reference';
  kit.write('skeleton/tests/log.test.ts', readKitFile(`${folder}/tests/log.test.ts`));
  copyFolder(kit.at('parts'), kit.at('results'));
}
