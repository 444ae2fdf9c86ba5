/**
 * The titles of mistakes that break the rules that hold for any code, in any lab.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const ANY_CODE_TITLES = {
  'direct-test': 'A function fails a test that calls it directly',
  'error-of-the-kit': 'The kit itself fails while it runs a test',
  'events-come-to-an-end': 'The code causes an endless stream of events',
  'few-effects-of-an-input': 'The code sends, writes or calls far too often in a single step',
  'files-are-there': 'The code needs a file that is missing',
  'files-can-be-read': 'A file has a syntax error',
  'finishes-each-input': 'The code loops forever or is far too slow',
  'handles-its-rejections': 'The code leaves a rejected promise unhandled',
  'imports-what-it-may': 'A file imports a module that is not available to it',
  'keeps-data-at-the-extremes': 'The code gives wrong results with very large or unusual values',
  'keeps-the-contract': 'A function returns or does something that its contract forbids',
  'needs-only-messages-disk-and-clock':
    'The code uses something other than its messages, disk and clock',
  'object-answers': 'The code gives no answer to the test\'s calls',
  'only-the-kit-answers': 'The process that runs the code sends an invalid answer',
  'own-test-runs': 'A student\'s own test has an error in it',
  'process-answers': 'The process that runs the servers stops answering',
  'process-of-tests-answers': 'The process that runs the student\'s tests does not respond',
  'process-of-tests-goes-on': 'The process that runs the student\'s tests keeps exiting',
  'program-speaks-the-protocol': 'The program does not answer as the kit\'s protocol requires',
  'results-of-tests-can-be-read': 'The student\'s tests produce results that cannot be read',
  'same-commands-same-state': 'A state machine uses a value that differs from server to server',
  'sends-to-known-servers': 'The code sends a message to a server that does not exist',
  'state-is-well-formed': 'A function leaves an invalid value in the server\'s state',
  'survives-every-input': 'The code throws an error that nothing catches',
  'tests-are-steady': 'The student\'s tests behave differently from run to run',
  'tests-finish': 'The student\'s tests do not finish',
  'tests-finish-on-a-broken-log': 'The student\'s tests do not finish on a broken log',
  'timers-do-not-multiply': 'A server piles up running timers',
  'timers-take-time': 'Timers without a delay set each other forever',
  'works-at-the-extremes': 'The code stops working with very large or unusual values',
  'worlds-reach-their-goals': 'The servers never reach the situation that the test is about',
};
