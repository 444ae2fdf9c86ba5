/** Makes mocha run each scenario on one seed. Load it with `--require`. */
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/watchdog';
import {registry} from '../../../harness/scenario/registry';
import {findSubject} from '../../../harness/scenario/subject';

registry.options = {
  subject: findSubject(), host: new InProcessHost({watchdog: Watchdog.start()}), seeds: [1],
};
