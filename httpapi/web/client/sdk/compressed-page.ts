import { inflate } from "./inflate.js";
import type { TransportListener } from "./socket.js";
import type { MessagePage } from "./types.js";

/** Turns a binary frame into the text of an ordinary one. See "Compressed frames" in native-protocol.md. */
async function expandFrame(frame: Uint8Array): Promise<string> {
  const lineEnd = frame.indexOf(0x0a);
  const line = new TextDecoder().decode(frame.subarray(0, lineEnd));
  const rest = await inflate(frame.subarray(lineEnd + 1));
  return line.endsWith(",") ? line + rest : pageReply(JSON.parse(line), rest);
}

function pageReply(head: { id: number; counts: number[]; mine: number[] }, text: string): string {
  const [shared = "", details] = text.split("\n").reverse();
  const page: MessagePage = { ...JSON.parse(shared), details: details && JSON.parse(details) };
  for (const [i, reaction] of page.messages.flatMap(({ reactions }) => reactions).entries()) {
    reaction.count = head.counts[i];
    if (head.mine.includes(i)) reaction.me = true;
  }
  return JSON.stringify({ id: head.id, ok: page });
}

/** Unlike a timer, this isn't delayed in a hidden tab. */
const nextTask = () =>
  new Promise<void>((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(0);
  });

/**
 * Passes the frames of a websocket to a listener, with binary frames expanded. Browsers decompress asynchronously, so
 * whatever arrives meanwhile waits: an edit must not overtake the page that it changes.
 */
export function expandingPages(listener: Omit<TransportListener, "opened">, fail: (error: unknown) => void) {
  const waiting: (() => unknown)[] = [];
  async function enqueue(step: () => unknown) {
    if (waiting.push(step) > 1) return;
    for (; waiting[0]; waiting.shift()) {
      try {
        await waiting[0]();
      } catch (error) {
        fail(error);
      }
      await nextTask(); // as between two frames, so that the code that awaits a reply has run
    }
  }
  const inOrder = (step: () => void) => (waiting.length > 0 ? enqueue(step) : step());
  return {
    received: (frame: string | ArrayBuffer) =>
      typeof frame === "string"
        ? inOrder(() => listener.received(frame))
        : enqueue(async () => listener.received(await expandFrame(new Uint8Array(frame)))),
    closed: (code: number, reason: string) => inOrder(() => listener.closed(code, reason)),
  };
}
