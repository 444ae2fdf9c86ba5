#!/usr/bin/env node
/** Starts the kit for `npx flotilla` in a course folder. Each course has a copy in .flotilla/. */
'use strict';
const fs = require('node:fs');
const path = require('node:path');

const course = path.dirname(__dirname);
const list = path.join(__dirname, 'kit-paths.txt');
const saved = fs.existsSync(list) ? fs.readFileSync(list, 'utf8').split(/\r?\n/) : [];
const program = [process.env.FLOTILLA_KIT ?? '', ...saved, '../flotilla'].filter(Boolean)
  .map(kit => path.resolve(course, kit, 'harness/cli/flotilla.js')).find(fs.existsSync);

if (program === undefined) {
  process.stderr.write('flotilla: this course does not know where the kit is. Run this once in ' +
    `the kit's folder: npx flotilla course status --course "${course}"\n`);
  process.exitCode = 2;
} else {
  process.argv[1] = program;
  require(program);
}
