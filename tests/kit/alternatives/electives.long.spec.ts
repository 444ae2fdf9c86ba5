/**
 * The alternatives and freedoms of each elective pass it.
 *
 * Read next: ../scenario/team-tests.ts.
 */
import {allLabs} from '../../../harness/scenario/labs';
import {describeTeams} from '../scenario/team-tests';

describeTeams(allLabs().filter(({elective}) => elective !== undefined));
