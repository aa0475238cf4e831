import { expandingPages } from "./compressed-page.js";
import { canInflate } from "./inflate.js";
import type { Transport, TransportListener } from "./socket.js";

/** Version 2 has compressed frames, and version 1 is plain JSON. */
export const subprotocols = [canInflate ? "rookery.v2.json" : "rookery.v1.json"];

/** Connects a new WebSocket to a Socket. `report` is given the error if a frame can't be decompressed. */
export function transportOf(
  webSocket: WebSocket,
  listener: TransportListener,
  report: (error: unknown) => void,
): Transport {
  const expanding = expandingPages(listener, (error) => {
    report(error);
    webSocket.close(); // the next connection repeats the request
  });
  webSocket.binaryType = "arraybuffer";
  webSocket.onopen = () => listener.opened();
  webSocket.onmessage = ({ data }) => expanding.received(data);
  webSocket.onclose = ({ code, reason }) => expanding.closed(code, reason);
  return {
    send: (text) => webSocket.readyState === 1 && webSocket.send(text),
    close: (code) => webSocket.close(code),
  };
}
