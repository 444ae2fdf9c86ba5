/** The Go labs' scenarios of part 3C. */
import {lab} from '../../harness/scenario';
import {goLabs3C} from '../7-kv/a-go-3c';
import {fromOutside} from './go-labs';

lab('12c', 'own-persistence', () => goLabs3C(fromOutside({points: 0.5, needsDisk: true})));
