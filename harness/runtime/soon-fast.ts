/**
 * Makes the engine compile a server's code after dozens of runs, not after thousands.
 *
 * One client alone brings a few hundred writes a second. Code that runs so seldom would be
 * interpreted for the first half a minute, at three times the cost.
 * A server that is soon killed would spend 40 % of its CPU time on that, so it optimizes late.
 * Must be imported before all else.
 */
import {optimizeLittle, setV8Flags} from '../host/inline-little';
import {SHORT_LIVED} from './server-options';

const ALWAYS = ['--always-sparkplug', '--no-lazy-feedback-allocation'];
/**
 * Settings by the major version of V8. One that an engine does not know it complains of, and the
 * complaint would be told as the reason of the server's end: other versions keep their own.
 */
const SETTINGS: Readonly<Record<string, readonly string[]>> = {
  11: [...ALWAYS, '--interrupt-budget=10000'],
  13: [...ALWAYS, '--invocation-count-for-maglev=50', '--invocation-count-for-turbofan=500'],
};

if (process.argv.includes(SHORT_LIVED)) {
  optimizeLittle();
} else {
  setV8Flags(SETTINGS[Number.parseInt(process.versions.v8, 10)] ?? []);
}
