/** The Go labs' scenarios of part 3B. Lab 12 runs them too, so they are in go-3b.ts. */
import {lab} from '../../harness/scenario';
import {goLabs3B} from './go-3b';

lab(6, 'timing', () => goLabs3B());
