/** The Go labs' scenarios of part 3D. */
import {lab} from '../../harness/scenario';
import {goLabs3D} from '../7-kv/b-go-3d';
import {fromOutside} from './go-labs';

lab('12d', 'own-snapshots', () => goLabs3D(fromOutside({points: 0.5, needsDisk: true})));
