/**
 * Names the files whose imports cannot be known, because these tie a lab to all other files.
 *
 * Read next: model/lab-files.ts.
 */
import {parseImports} from '../../host/loading/parsed-imports';
import {mayImport} from '../../scenario/own-imports';
import type {GradedTexts} from '../../runner/submission/checksum';
import {LAB_FILES} from '../../scenario/course/file-rule';
import {shownName} from '../../runner/submission/intake/choose';
import {withImportedPaths} from '../../runner/submission/intake/flat-files';

export function describeComputedImports(texts: GradedTexts): readonly string[] {
  const computing = [...withImportedPaths([...LAB_FILES], texts)].filter(name => {
    const text = texts.get(name)?.toString('utf8') ?? '';
    return mayImport(text, []) && parseImports(text).mayImportAnything;
  });
  return computing.map(name => `the file ${shownName(name)} may import any file, as ` +
    'require(name) does, so a later change to any file can make its lab late');
}
