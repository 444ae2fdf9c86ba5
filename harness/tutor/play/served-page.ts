/**
 * Serves a page on this machine until Ctrl-C, and prints where it is.
 *
 * Read next: page-server.ts.
 */
import type {PageServer} from './page-server';
import {proxiedAddress} from './proxied-address';
import {EXIT} from '../../cli/exit-codes';
import {Interrupts} from '../../cli/interrupts';
import {wholeNumber} from '../../cli/options';
import {progress} from '../../system/progress';
import {WrongUse} from '../../system/wrong-use';

/** @param says lines before the address. @param port as the person gave it. */
export async function servedUntilStopped(
  server: PageServer, says: string, port: string | undefined,
): Promise<void> {
  const address = await listen(server, port);
  const proxied = proxiedAddress(address, process.env);
  process.stdout.write(`${says}Open ${address}\n${
    proxied === undefined ? '' : `or, in a browser elsewhere, ${proxied}\n`}Ctrl-C ends it.\n`);
  progress.hide();
  await new Interrupts(() => process.exit(EXIT.interrupted)).listen().first;
  server.close();
}

/** @throws WrongUse if the port cannot be used */
async function listen(server: PageServer, asked: string | undefined): Promise<string> {
  const port = asked === undefined ? 0 : wholeNumber(asked, '--port', 1, 65_535);
  try {
    return await server.listen(port);
  } catch (error) {
    const {code} = error as NodeJS.ErrnoException;
    if (code === 'EACCES') {
      throw new WrongUse(`port ${port} is not open to this user: choose one above 1023`);
    }
    if (code !== 'EADDRINUSE') throw error;
    throw new WrongUse(`port ${port} is taken: choose another one, or leave --port out`);
  }
}
