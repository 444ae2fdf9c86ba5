/** Mocha's usual report, followed by a line for each skipped test. .ci/full-size reads those. */
import Mocha from 'mocha';
import type {FlotillaTest} from '../../../harness/runner/mocha/mocha-reporter';

class SkipsReporter extends Mocha.reporters.Spec {
  constructor(runner: Mocha.Runner, options: Mocha.MochaOptions) {
    super(runner, options);
    const lines: string[] = [];
    runner.on('pending', (test: Mocha.Test & FlotillaTest) => {
      const reason = test.skipReason === undefined ? '' : ` (${test.skipReason})`;
      lines.push(`     skipped: ${test.fullTitle()}${reason}\n`);
    });
    runner.once('end', () => process.stdout.write(lines.join('')));
  }
}

// Mocha expects the module itself to be the class.
module.exports = SkipsReporter;
