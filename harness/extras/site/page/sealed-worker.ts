/**
 * A worker that can reach neither the page, nor the saved work, nor the network.
 *
 * It starts in a sandboxed frame, so it has no origin and no storage. It inherits the frame's
 * content security policy, which allows no address but those of its own blobs.
 * Read next: engine-worker.ts and type-service.ts, which each have one.
 */
import {RELAY_SCRIPT} from '../site-data';

const POLICY =
  "default-src 'none'; script-src 'unsafe-inline' 'unsafe-eval' blob:; worker-src blob:";

export interface Listeners<Answer> {
  onAnswer(answer: Answer): void;
  onError(message: string): void;
}

export class SealedWorker<Request, Answer> {
  private readonly frame = document.createElement('iframe');
  private readonly channel = new MessageChannel();

  constructor(scripts: readonly string[], listeners: Listeners<Answer>) {
    const {frame, channel} = this;
    channel.port1.onmessage = ({data}: MessageEvent<string | {error: string}>) => {
      if (typeof data === 'string') listeners.onAnswer(JSON.parse(data) as Answer);
      else listeners.onError(data.error);
    };
    frame.hidden = true;
    frame.sandbox.add('allow-scripts');
    frame.srcdoc = `<meta http-equiv="Content-Security-Policy" content="${POLICY}">` +
      `<script>${RELAY_SCRIPT}</script>`;
    frame.onload = () => frame.contentWindow?.postMessage(scripts, '*', [channel.port2]);
    document.body.append(frame);
  }

  /** Requests wait in the channel until the worker has started. */
  post(request: Request): void {
    this.channel.port1.postMessage(request);
  }

  end(): void {
    this.channel.port1.close();
    this.frame.remove();
  }
}
