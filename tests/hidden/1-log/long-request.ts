/** Courses' copies of the hidden tests import this path. */
export {expectLongRequest} from '../../1-log/long-request';
