/** Every second team of alternatives and freedoms passes lab 7. Read next: team-tests.ts. */
import {findLab} from '../../../harness/scenario/labs';
import {describeTeams} from './team-tests';

describeTeams([findLab('kv')], position => position % 2 === 0);
