/** `flotilla languages`: tries the languages of lab 12 in the sandbox, or lists their packages. */
import {leave, print} from '../../../cli/leave';
import {gradedLanguages, packagesOf, tryLanguages} from '../../../grade/sandbox/language-trial';
import {allLabs} from '../../../scenario/labs';
import {settingsFrom} from './grade-one-setup';
import {courseFileAround, policyAsked} from '../grade-options';

interface LanguagesOptions {
  readonly policy?: string;
  readonly settings?: string;
  readonly packages?: boolean;
}

export async function languagesCommand(options: LanguagesOptions): Promise<void> {
  const settings = settingsFrom(options.settings);
  const policy = settings?.policy ?? policyAsked(options.policy ?? courseFileAround());
  const labs = allLabs().filter(lab => settings?.labs.includes(lab.number) !== false);
  const languages = gradedLanguages({labs, policy});
  let lines = languages.flatMap(packagesOf);
  if (options.packages !== true) {
    const versions = await tryLanguages({labs, policy});
    lines = languages.map(({name}) => `${name} ${versions[name] ?? '(no version)'} works.`);
    if (lines.length === 0) {
      lines = ['Nothing was checked, because lab 12 has no points or no other language than ' +
        'TypeScript. Name your policy with --policy.'];
    }
  }
  print(...lines);
  await leave(0);
}
