/** Replaces the browser's WebSocket. Tests use it to play the server. */
export class FakeSocket {
  static readonly OPEN = 1;
  /** The socket that the client has opened last. */
  static last: FakeSocket;
  readyState = 0;
  /** The frames that the client has sent. */
  sent: { id?: number; op: string; d: Record<string, unknown> }[] = [];
  onopen?: () => void;
  onmessage?: (message: { data: string }) => void;
  onclose?: (event: { code: number; reason: string }) => void;

  readonly url: string;

  constructor(url: string) {
    this.url = url;
    FakeSocket.last = this;
  }
  send(frame: string) {
    this.sent.push(JSON.parse(frame));
  }
  close() {
    this.readyState = 3;
  }
  /** Accepts the connection. Returns the payload of the client's hello. */
  async open() {
    this.readyState = 1;
    this.onopen?.();
    await new Promise(setImmediate);
    return this.sent[0]?.d ?? {};
  }
  /** Lets the client receive a frame. */
  receive(frame: object) {
    this.onmessage?.({ data: JSON.stringify(frame) });
  }
  /** Closes the connection from the server's side; 1006 means that it broke. */
  breakConnection(code = 1006) {
    this.readyState = 3;
    this.onclose?.({ code, reason: "" });
  }
  /** The client's requests for an operation. */
  requests(op: string) {
    return this.sent.filter((frame) => frame.op === op);
  }
}
declare const setImmediate: (run: (value: unknown) => void) => void;
Object.assign(globalThis, { WebSocket: FakeSocket });
