/** The manual of version 0.4.0 names this script. It runs `npm run bench -- course --class 30`. */
import {spawnSync} from 'node:child_process';
import {program} from '../../cli/run-flotilla';

const words = [program, 'bench', 'course', '--class', '30'];
process.exitCode = spawnSync(process.execPath, words, {stdio: 'inherit'}).status ?? 1;
