/** Chooses the labs in which specs compare instrumented code with the plain reference. */
import {casesToTest} from '../../full-size';

/** The usual labs have a class, plain functions and asynchronous code. Call it in a `describe`. */
export function labsToInstrument(): readonly string[] {
  return casesToTest({
    usual: ['1', '3', '7d'],
    full: ['0', '1', '2', '3', '6', '7a', '7b', '7c', '7d', '8', '9', '10', '11'],
  });
}
