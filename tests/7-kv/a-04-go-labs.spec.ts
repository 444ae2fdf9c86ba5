/** The Go labs' scenarios of part 3C. Lab 12 runs them too, so they are in a-go-3c.ts. */
import {lab} from '../../harness/scenario';
import {goLabs3C} from './a-go-3c';

lab('7a', 'persistence', () => goLabs3C());
