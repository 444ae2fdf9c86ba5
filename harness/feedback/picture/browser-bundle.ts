/**
 * Joins a script and the modules that it requires into one script for a browser.
 *
 * The kit compiles its TypeScript as it runs, so the views reach the browser without a build step.
 * Promises: the same files give the same script. It has no path of this machine in it.
 * Read next: file-page.ts; tutor/play/page-server.ts.
 */
import fs from 'node:fs';
import {createRequire, findPackageJSON} from 'node:module';
import {pathToFileURL} from 'node:url';
import {compile} from '../../host/register.js';

const REQUIRE = /\brequire\((["'])([^"']+)\1\)/g;
/** Comments that fill their lines, and the source map. */
const COMMENTS = /^[ \t]*\/\*\*(?:(?!\*\/)[^])*\*\/[ \t]*\r?\n|^[ \t]*\/\/.*$/gm;

export function bundleForBrowser(entry: string): string {
  const files = [entry];
  const modules: string[] = [];
  for (const file of files) {
    const source = readAsCommonJs(file);
    const code = source.replace(COMMENTS, '').replace(REQUIRE, (_call, _quote, name: string) => {
      const required = createRequire(file).resolve(name);
      if (!files.includes(required)) files.push(required);
      return `load(${files.indexOf(required)})`;
    });
    modules.push(`(module, exports) => {\n${code}\n}`);
  }
  // A browser hashes an inline script after it has changed all line ends to \n.
  return `(() => {
const modules = [${modules.join(',\n')}];
const loaded = [];
function load(n) {
  if (loaded[n] === undefined) modules[n](loaded[n] = {exports: {}}, loaded[n].exports);
  return loaded[n].exports;
}
load(0);
})();
`.replaceAll('\r\n', '\n').replaceAll('</script', '<\\/script');
}

/** The compiler turns an ES module into CommonJS, just as it does with TypeScript. */
function readAsCommonJs(file: string): string {
  return file.endsWith('.ts') || isEsModule(file) ? compile(file) : fs.readFileSync(file, 'utf8');
}

/** Follows Node's rule for a .js file: the nearest package.json declares its type. */
function isEsModule(file: string): boolean {
  const manifest = findPackageJSON(pathToFileURL(file));
  if (manifest === undefined) return false;
  return (JSON.parse(fs.readFileSync(manifest, 'utf8')) as {type?: string}).type === 'module';
}
