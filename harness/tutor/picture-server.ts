/**
 * Serves the pictures of one watch, so that their links open in a browser and not in an editor.
 *
 * Promises: it serves only the files that it was given. It reads a file at each request, so a
 * reload shows the latest run.
 * Read next: play/keyed-server.ts; runner/watch-pictures.ts, which starts it.
 */
import fs from 'node:fs';
import type {PictureService} from '../runner/watch-pictures';
import {KeyedServer, errorAnswer} from './play/keyed-server';
import type {Answer, KeyedRequest} from './play/keyed-server';
import {UNKNOWN_HUB, proxiedAddress} from './play/proxied-address';

export class PictureServer extends KeyedServer implements PictureService {
  protected readonly bodyBytesMax: number = 0;
  private readonly filesByPage = new Map<string, string>();

  async open(): Promise<string | undefined> {
    const local = await this.listen();
    const address = proxiedAddress(local, process.env) ?? local;
    // A hub that does not know its own name has no address that a click could open.
    if (!address.startsWith(UNKNOWN_HUB)) return address;
    this.close();
    return undefined;
  }

  add(page: string, file: string): void {
    this.filesByPage.set(page, file);
  }

  protected async respond({method, page}: KeyedRequest): Promise<Answer | undefined> {
    const file = this.filesByPage.get(page);
    if (method !== 'GET' || file === undefined) return undefined;
    try {
      return {type: 'html', text: await fs.promises.readFile(file, 'utf8'), hasOwnPolicy: true};
    } catch {
      return errorAnswer(404, 'This picture cannot be read. Save a file to run the tests again.');
    }
  }
}
