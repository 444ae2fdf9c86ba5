/** Starts spec-process.ts; it only makes TypeScript run. */
'use strict';
require('../../host/register.js');
require('./spec-process.ts');
