/**
 * A process that runs commands of the program one after the other: each until it would end the
 * process, and then sends what it has said and its exit code.
 *
 * Read next: one-process.ts, the other side.
 */
import {main} from '../../../harness/cli/main';

interface Asked {
  readonly words: readonly string[];
  readonly env: NodeJS.ProcessEnv;
}

type Written = (text: string, done?: () => void) => boolean;

const said = {out: '', err: ''};
const inherited = {...process.env};

function keep(name: keyof typeof said): Written {
  return (text, done) => {
    said[name] += text;
    done?.();
    return true;
  };
}

// Each command listens anew.
for (const one of [process, process.stdout, process.stderr]) one.setMaxListeners(0);
process.stdout.write = keep('out') as typeof process.stdout.write;
process.stderr.write = keep('err') as typeof process.stderr.write;
process.exit = (code => process.send?.({code, ...said})) as typeof process.exit;

process.on('disconnect', () => process.kill(process.pid));
process.on('message', ({words, env}: Asked) => {
  Object.assign(said, {out: '', err: ''});
  process.exitCode = undefined;
  for (const name of Object.keys(process.env)) if (!(name in inherited)) delete process.env[name];
  Object.assign(process.env, inherited, env);
  // Some commands return, and let the process end by itself.
  void main(words).then(() => process.exit(process.exitCode ?? 0));
});
