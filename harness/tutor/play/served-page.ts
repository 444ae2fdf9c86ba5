/**
 * Serves a page on this machine until Ctrl-C, and prints where it is.
 *
 * Read next: keyed-server.ts.
 */
import type {KeyedServer} from './keyed-server';
import {proxiedAddress} from './proxied-address';
import {EXIT} from '../../cli/exit-codes';
import {Interrupts} from '../../cli/interrupts';
import {wholeNumber} from '../../cli/options';
import {progress} from '../../system/progress';
import {WrongUse} from '../../system/wrong-use';

/**
 * @param says lines before the address.
 * @param port as the person gave it.
 * @param usualPort is taken if it is free and the person gave none.
 * @param again is called at each further Ctrl-C.
 */
export async function servedUntilStopped(
  server: KeyedServer, says: string, port: string | undefined,
  {usualPort = 0, again = (): void => process.exit(EXIT.interrupted)} = {},
): Promise<void> {
  const address = port === undefined
    ? await server.listen(usualPort).catch(() => server.listen()) : await listen(server, port);
  const interrupts = new Interrupts(again).listen();
  const proxied = proxiedAddress(address, process.env);
  process.stdout.write(`${says}Open ${address}\n${
    proxied === undefined ? '' : `or, in a browser elsewhere, ${proxied}\n`}Ctrl-C ends it.\n`);
  progress.hide();
  await interrupts.first;
  server.close();
}

/** @throws WrongUse if the port cannot be used */
async function listen(server: KeyedServer, asked: string): Promise<string> {
  const port = wholeNumber(asked, '--port', 1, 65_535);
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
