/** The Go labs' scenarios of part 3B. No test of this part crashes a server. */
import {lab} from '../../harness/scenario';
import {goLabs3B} from '../6-timing/go-3b';
import {fromOutside} from './go-labs';

lab('12b', 'own-replication', () => goLabs3B(fromOutside({points: 0.6})));
