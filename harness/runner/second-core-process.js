/** Starts second-core-process.ts; it only makes TypeScript run. */
'use strict';
require('../host/register.js');
require('./second-core-process.ts');
