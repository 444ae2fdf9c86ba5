/** The alternatives and freedoms of each elective pass it. Read next: team-tests.ts. */
import {allLabs} from '../../../harness/scenario/labs';
import {describeTeams} from './team-tests';

describeTeams(allLabs().filter(({elective}) => elective !== undefined));
