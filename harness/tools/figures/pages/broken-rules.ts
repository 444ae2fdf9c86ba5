/** The runs for those of Raft's rules whose absence no chapter shows. */
import type {Figure} from '../figure';
import {electionFigures} from './broken-rules/elections';
import {logFigures} from './broken-rules/logs';
import {storeFigures} from './broken-rules/store';

export const page = 'labs/book/broken-rules.md';

export const figures: readonly Figure[] = [...electionFigures, ...logFigures, ...storeFigures];
