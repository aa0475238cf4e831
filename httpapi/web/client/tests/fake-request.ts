declare const setImmediate: (run: (value: unknown) => void) => void;

/** Replaces the browser's XMLHttpRequest. The test answers each request. */
export class FakeRequest {
  static sent: FakeRequest[] = [];
  upload: { onprogress?: (event: { loaded: number; total?: number }) => void } = {};
  onload?: () => void;
  onerror?: () => void;
  onabort?: () => void;
  status = 0;
  statusText = "";
  response = "";
  path = "";
  size = 0;
  method = "";
  open(method: string, path: string) {
    this.method = method;
    this.path = path;
  }
  setRequestHeader() {}
  getResponseHeader = () => null;
  send(body: Blob | null) {
    this.size = body?.size ?? 0;
    FakeRequest.sent.push(this);
  }
  abort() {
    this.onabort?.();
  }
  answer(status: number, body: unknown) {
    this.status = status;
    this.response = JSON.stringify(body);
    this.onload?.();
  }
}
Object.assign(globalThis, { XMLHttpRequest: FakeRequest });

/** Waits for what happens without timers, such as reading a file. */
export async function until<T>(value: () => T | undefined | false): Promise<T> {
  for (let i = 0; i < 1000; i++) {
    const found = value();
    if (found) return found;
    await new Promise(setImmediate);
  }
  throw new Error(`this never happened: ${value}`);
}
