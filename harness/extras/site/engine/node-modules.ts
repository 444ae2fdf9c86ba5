/**
 * The modules of Node.js that a server may import, as browserify maintains them for browsers.
 *
 * This is a bundle of its own, which loads only if a student's file imports one of them.
 * Read next: host/globals/box-builtins.ts.
 */
import assert from 'assert';
import events from 'events';
import {format, formatWithOptions, inspect} from 'node-inspect-extracted';
import util from 'util';

function isDeepStrictEqual(actual: unknown, expected: unknown): boolean {
  try {
    // With a message, no time goes into describing the difference.
    assert.deepStrictEqual(actual, expected, 'different');
    return true;
  } catch {
    return false;
  }
}

// The package has the `util` of an older Node.js. `assert` also writes its messages with this.
Object.assign(util, {
  format, formatWithOptions, inspect, isDeepStrictEqual, TextDecoder, TextEncoder,
});

export const modulesByName = {assert, 'assert/strict': assert.strict, events, util};
