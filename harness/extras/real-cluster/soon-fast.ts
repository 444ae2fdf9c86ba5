/**
 * Makes the engine compile a server's code after dozens of runs, not after thousands.
 *
 * One client alone brings a few hundred writes a second. Code that runs so seldom would be
 * interpreted for the first half a minute, at three times the cost.
 * A server that is soon killed would spend 40 % of its CPU time on that, so it optimizes little.
 * Must be imported before all else.
 */
import {ifV8IsKnown, inlineLittle, setV8Flags} from '../../host/inline-little';
import {SHORT_LIVED} from './server-options';

const OPTIMIZE_SOON = [
  '--always-sparkplug', '--no-lazy-feedback-allocation', '--invocation-count-for-maglev=50',
  '--invocation-count-for-turbofan=500',
];

if (process.argv.includes(SHORT_LIVED)) {
  inlineLittle();
} else {
  // V8's complaint about a flag would be shown as the reason why the server ended.
  setV8Flags(ifV8IsKnown(OPTIMIZE_SOON));
}
