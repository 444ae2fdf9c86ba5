/** The server of `course open`, in the test's own process. It writes no reports. */
import {LiveCourse} from '../../../../harness/gradebook/commands/open/live-course';
import {MarkingServer} from '../../../../harness/gradebook/commands/open/marking-server';
import {MarkingClient} from '../marking/marking-client';

export class ServedCourse extends MarkingClient {
  private constructor(private readonly server: MarkingServer, readonly address: string) {
    super();
  }

  /** Opens lab 1. */
  static async start(folder: string): Promise<ServedCourse> {
    const server = new MarkingServer(new LiveCourse(folder, 1));
    server.prepare();
    const address = await server.listen();
    return new ServedCourse(server, address.slice(0, -1));
  }

  stop(): Promise<void> {
    return Promise.resolve(this.server.close());
  }
}
