/**
 * Adds quotes of a student's code to what the grader has found.
 *
 * Promises: a quote comes from the texts that intake took, and no file is opened. A box may report
 * any place, but the place is only looked up among those texts. Quotes are added after the cache of
 * verdicts, because students with some equal files share its entries.
 * Read next: feedback/failure/code-quote.ts; ../engine/failure-feedback.ts.
 */
import {definedFields} from '../../host/json';
import {
  QUOTED_LINES, codeReader, findQuote, possiblePlaces,
} from '../../feedback/failure/code-quote';
import type {CodeReader} from '../../feedback/failure/code-quote';
import {withLoadQuote} from '../../feedback/report/load-report';
import {PLAIN} from '../../feedback/report/look';
import {isFrameLine} from '../../feedback/failure/failure-card';
import {renderFailure, withQuote} from '../../feedback/failure/render-failure';
import {paintQuote, quoteBrokenFile} from '../../feedback/failure/report-quotes';
import type {ScenarioResult} from '../../scenario/outcome';
import {withinFile} from '../../scenario/errors/syntax-error';
import type {GradedTexts} from '../../runner/submission/checksum';
import {PROGRAM_FOLDERS, isProgramFile} from '../../scenario/course/file-rule';
import type {LabFound, ScenarioFound, SubmissionFound} from '../model/found';

const SKELETON = 'skeleton/';
const TYPE_ERROR_PLACE = /^([^:]+):(\d+)(?= TS)/;

/** Writes a failure, and leaves room for a quote and its place if the failure names a line. */
export function gradedFailureText(result: ScenarioResult): string {
  const {claim = '', stack = []} = result.shown.failure?.parts ?? {};
  const namesLine = [...stack, claim].some(text => possiblePlaces(text).length > 0);
  return renderFailure(result, {...PLAIN, linesKeptFree: namesLine ? QUOTED_LINES + 1 : 0})
    .join('\n');
}

export function withQuotedCode(found: SubmissionFound, texts: GradedTexts): SubmissionFound {
  const read = takenCodeReader(texts);
  const typeErrors = found.typeErrors.map(error => withLineOfFile(error, read));
  const typeErrorQuote = quoteText(typeErrors[0], read);
  return {
    ...found, typeErrors, ...definedFields({typeErrorQuote}),
    labs: found.labs.map(lab => quoteLab(lab, read)),
  };
}

/** The compiler puts an error at the end of a file on the line after the last one. */
function withLineOfFile(error: string, read: CodeReader): string {
  return error.replace(TYPE_ERROR_PLACE, (_place, file: string, line: string) =>
    `${file}:${withinFile({line: Number(line)}, read(file) ?? []).line}`);
}

function quoteLab(lab: LabFound, read: CodeReader): LabFound {
  const scenarios = lab.scenarios.map(scenario => withQuotedLine(scenario, read));
  const {fixFirst} = lab;
  if (fixFirst === undefined || fixFirst.isUnsure === true) return {...lab, scenarios};
  const quote = quoteText(fixFirst.place, read);
  return {...lab, scenarios, fixFirst: {...fixFirst, ...definedFields({quote})}};
}

function quoteText(text: string | undefined, read: CodeReader): string | undefined {
  const quote = findQuote([text ?? ''], read);
  return quote && paintQuote(quote, PLAIN, {indent: 0}).join('\n');
}

/** A run with stand-ins has no text, so only the run on the student's own files is quoted. */
function withQuotedLine(scenario: ScenarioFound, read: CodeReader): ScenarioFound {
  const {text, reason = '', cause, card} = scenario;
  if (text === undefined || cause === 'grader') return scenario;
  if (card?.brokenFile !== undefined) {
    return {...scenario, text: withLoadQuote(text, quoteBrokenFile(card.brokenFile, read), PLAIN)};
  }
  const lines = text.split('\n');
  const quote = findQuote([...lines.filter(isFrameLine), reason], read);
  return {...scenario, text: withQuote(lines, quote, PLAIN).join('\n')};
}

function takenCodeReader(texts: GradedTexts): CodeReader {
  return codeReader(file => {
    // A program names its files without their folder.
    const name = file.startsWith(SKELETON) ? file.slice(SKELETON.length)
      : [...PROGRAM_FOLDERS].map(folder => folder + file).find(isProgramFile);
    return name === undefined ? undefined : texts.get(name)?.toString('utf8');
  });
}
