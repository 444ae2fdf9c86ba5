/** Starts process-guest.ts; it only makes TypeScript run. */
'use strict';
const {stackMapper} = require('../register.js');
// Source maps cannot load once a box has changed the built-ins. A sandbox has its own mapper.
if (stackMapper) stackMapper.install();
require('./process-guest.ts');
