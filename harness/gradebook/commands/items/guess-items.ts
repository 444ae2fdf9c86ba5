/**
 * Lists the times, settings, changes and points that may not count as staff meant them to.
 *
 * Promises: no points change. An item stays until staff correct or confirm it.
 * Read next: points/time/doubtful-times.ts; course-items.ts, which collects all items.
 */
import path from 'node:path';
import {countOf} from '../../../feedback/report/markup';
import {findRepeatedNames, JsonMistake} from '../../inputs/json-text';
import {readGivenFile, UnreadableFile} from '../../inputs/lists/given-file';
import {isFromAdjust, namedStudents} from '../../journal/acts';
import {momentInWords} from '../../model/lateness';
import type {ClassGrades} from '../../points/class-grades';
import {findDoubtfulTimes} from '../../points/time/doubtful-times';
import type {DoubtfulTime} from '../../points/time/doubtful-times';
import {findLateInputs} from '../../points/time/late-inputs';
import {findMissingLab7} from '../../points/missing-lab-7';
import {findSuppliedWork} from '../../points/supplied-work';
import {advisingItem, describeWork} from '../../reports/items/advising-item';
import {ALL_LABS} from '../../reports/items/item';
import type {Item, Subject} from '../../reports/items/item';
import {unlessConfirmed, withTeam} from '../../reports/items/make';
import {findPartnerItems} from './partner-items';
import {findReplacedWork} from './replaced-work';
import {findLoneSections} from './section-items';
import {findWrongUploads} from './wrong-uploads';

export function findGuessItems(grades: ClassGrades): readonly Item[] {
  return [
    ...findGivenTimeItems(grades), ...findRepeatedSettings(grades.run.policyFile),
    ...findOverruledEntries(grades), ...findOwnerlessChanges(grades), ...findLoneSections(grades),
    ...findLateInputItems(grades),
    ...findMissingLab7Items(grades), ...findSuppliedWorkItems(grades),
    ...findPartnerItems(grades), ...findWrongUploads(grades), ...findReplacedWork(grades),
  ];
}

function findGivenTimeItems(grades: ClassGrades): readonly Item[] {
  const times = findDoubtfulTimes(grades);
  const listSubjects = (doubt: DoubtfulTime['doubt']): readonly Subject[] =>
    times.filter(time => time.doubt === doubt).flatMap(({submission, lab, submittedAt}) => {
      const subject = describeWork(submission, lab, momentInWords(submittedAt));
      if (doubt === 'reused') return subject;
      return unlessConfirmed(subject, {kind: doubt, facts: [submittedAt]}, grades);
    });
  return [
    ...advisingItem({
      cause: 'These new files were given the time of an earlier submission, so the roster may be ' +
        'an old one',
      advice: 'grade them again with a time of their own; if you repaired them, add a second to ' +
        'the time, or withdraw the earlier files',
    }, listSubjects('reused'), 'odd-time'),
    ...advisingItem({
      cause: 'These times are over half a year from the due date',
      advice: 'write them as 2026-11-30 23:59 in the roster, and grade again',
    }, listSubjects('other semester'), 'odd-time'),
  ];
}

function findLateInputItems(grades: ClassGrades): readonly Item[] {
  const subjects = findLateInputs(grades).map(({submission, lab}) =>
    withTeam(describeWork(submission, lab), grades));
  return advisingItem({
    cause: 'These labs were tested with an earlier lab\'s file that changed after the deadline, ' +
      'but that change cost no late penalty',
    advice: 'also grade the submission as it was before the change, or give this one a single ' +
      'time for all labs',
  }, subjects, 'late-input');
}

function findMissingLab7Items(grades: ClassGrades): readonly Item[] {
  const subjects = findMissingLab7(grades).flatMap(({submission, lab, checksum, fact}) => {
    const subject = describeWork(submission, lab, fact);
    return unlessConfirmed(subject, {kind: 'without lab 7', facts: [checksum]}, grades);
  });
  return advisingItem({
    cause: 'The policy counts lab 7, but these submissions lack it, so tests with snapshots may ' +
      'fail correct work and call it unsafe',
    advice: 'if the students\' copy has no lab 7, put "7": {"points": 0} into the policy\'s ' +
      '"labs", do the same for any other lab that it lacks, and grade again',
  }, subjects, 'without-lab-7');
}

function findSuppliedWorkItems(grades: ClassGrades): readonly Item[] {
  const subjects = findSuppliedWork(grades).map(work => {
    const {submission, checksum, lab, part, files, gain, notRerunCount, changedCount} = work;
    const facts = [`lab ${lab}${part}`, ...files];
    if (gain > 0) facts.push(`won ${gain} on stand-ins`);
    if (notRerunCount > 0) facts.push(`${countOf(notRerunCount, 'failed test')} not rerun`);
    if (changedCount > 0) facts.push(`${countOf(changedCount, 'different failure')} on stand-ins`);
    if (work.lackingCount > 0) {
      facts.push(`${countOf(work.lackingCount, 'test')} may need an addition that stand-ins ` +
        'lack, such as a field or a parameter');
    }
    facts.push(`checksum ${checksum}`);
    return withTeam({submission, detail: facts.join(', '), labs: [lab]}, grades);
  });
  return advisingItem({
    cause: 'These labs have code in a broken earlier lab\'s file, so points won on stand-ins may ' +
      'be unearned, and failures may not be the lab\'s fault',
    advice: 'read the files in hand-ins/CHECKSUM/, then run course adjust with 0 to keep the ' +
      'points or with the difference, and put the checksum in the reason; without a course, give ' +
      'an override in the policy',
  }, subjects, 'stand-in-points');
}

function findRepeatedSettings(policyFile: string | undefined): readonly Item[] {
  if (policyFile === undefined) return [];
  try {
    const names = findRepeatedNames(readGivenFile(policyFile, 'json'));
    return advisingItem({
      cause: `${path.basename(policyFile)} has these settings twice, and only the last one counts`,
      advice: 'join them',
    }, names.map(name => ({name, labs: ALL_LABS})), 'settings');
  } catch (error) {
    // The results keep their policy after its file is gone or broken.
    if (error instanceof UnreadableFile || error instanceof JsonMistake) return [];
    throw error;
  }
}

function findOverruledEntries({reach}: ClassGrades): readonly Item[] {
  const subjects = reach.listOverruled().map(name => ({name, labs: ALL_LABS}));
  return advisingItem({
    cause: 'In the policy\'s students, another entry for the same student or group overrules these',
    advice: 'join them',
  }, subjects, 'settings');
}

function findOwnerlessChanges({acts, people}: ClassGrades): readonly Item[] {
  const names = acts
    .filter(act => isFromAdjust(act) || ['extend', 'excuse', 'mark', 'edit'].includes(act.type))
    .flatMap(namedStudents)
    .filter(who => who.checksum !== undefined || people.anonymity.isPseudonym(who.submission))
    .filter(who => people.find(who).length === 0)
    .map(({submission}) => submission);
  return advisingItem({
    cause: 'The marks, extensions or excuses of these anonymous submissions reach nobody, ' +
      'because their files do not identify one student',
    advice: 'undo those changes, and enter them under the real names',
  }, [...new Set(names)].map(name => ({name, labs: ALL_LABS})), 'ownerless');
}
