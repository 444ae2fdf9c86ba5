/** The Go labs' scenarios of part 3D. Lab 12 runs them too, so they are in b-go-3d.ts. */
import {lab} from '../../harness/scenario';
import {goLabs3D} from './b-go-3d';

lab('7b', 'snapshots', () => goLabs3D());
