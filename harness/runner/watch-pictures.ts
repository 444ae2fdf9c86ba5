/**
 * Links to the pictures of a watch. Its parent process serves them, because that one stays.
 *
 * Promises: nothing listens before the first picture. Without a server, a report names the file.
 * Read next: cli/watch.ts and cli/watch-process.ts, the two sides; tutor/picture-server.ts.
 */
import crypto from 'node:crypto';
import type {PictureLinks} from '../feedback/report/output';

/** A whole file name would not fit a row together with the server's key. */
const PAGE_NAME_LENGTH = 8;

/** The tutor's `service` is a class with this interface. */
export interface PictureService {
  /** @returns the address to which a page's name is added, if a browser can reach one. */
  open(): Promise<string | undefined>;
  add(page: string, file: string): void;
}

/** The process that runs the tests sends these to its parent. */
export type PictureRequest =
  {readonly kind: 'open'} | {readonly kind: 'add'; readonly page: string; readonly file: string};

/** The parent answers 'open' with this. */
export interface PictureAddress {
  readonly pictureAddress: string | null;
}

/** The parent's side. */
export class PictureHost {
  private service: PictureService | undefined;
  private address: Promise<string | undefined> | undefined;

  async take(request: PictureRequest, reply: (answer: PictureAddress) => void): Promise<void> {
    if (request.kind === 'add') {
      this.service?.add(request.page, request.file);
      return;
    }
    // The port may be forbidden, or the copy may have no tutor. The tests go on without links.
    this.address ??= this.openService().catch(() => undefined);
    reply({pictureAddress: await this.address ?? null});
  }

  private async openService(): Promise<string | undefined> {
    const {loadService} = require('../parts/all-parts') as typeof import('../parts/all-parts');
    const Service = loadService('tutor') as new () => PictureService;
    this.service = new Service();
    return this.service.open();
  }
}

/** The side of the process that runs the tests. */
export class ServedPictures implements PictureLinks {
  private address: string | null = null;
  private opening: Promise<void> | undefined;
  private finishOpening: (() => void) | undefined;

  constructor(private readonly send: (request: PictureRequest) => void) {}

  open(): Promise<void> {
    this.opening ??= new Promise(resolve => {
      this.finishOpening = resolve;
      this.send({kind: 'open'});
    });
    return this.opening;
  }

  take({pictureAddress}: PictureAddress): void {
    this.address = pictureAddress;
    this.finishOpening?.();
  }

  linkTo(file: string): string | undefined {
    if (this.address === null) return undefined;
    const page = crypto.createHash('sha256').update(file).digest('hex').slice(0, PAGE_NAME_LENGTH);
    this.send({kind: 'add', page, file});
    return this.address + page;
  }
}
