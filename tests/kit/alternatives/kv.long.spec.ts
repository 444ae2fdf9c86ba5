/**
 * The teams of alternatives and freedoms pass each part of lab 7.
 *
 * Read next: ../scenario/team-tests.ts.
 */
import {findLab} from '../../../harness/scenario/labs';
import {describeTeams} from '../scenario/team-tests';

describeTeams([findLab('kv')]);
