import { accessToken, accessTokenReady, renewAccessToken } from "./access";
import { systemClock } from "./clock";
import { expandingPages } from "./compressed-page";
import { EventHandlers } from "./handlers";
import { handshakeFailed, handshakeSucceeded, socketPath } from "./handshake";
import { pendingWork } from "./pending-work";
import { refusals } from "./refusal";
import { Socket, type Transport, type TransportListener } from "./socket";

// The page's connection to the server: one Socket, with the browser as its environment.

const handlers = new EventHandlers((error) => reportError(error));
const socket = new Socket({
  clock: systemClock,
  open: openWebSocket,
  token: { current: accessToken, ready: accessTokenReady, renew: renewAccessToken },
  handlers,
  refusals,
  beginWork: () => pendingWork.begin(),
  isHidden: () => document.hidden,
  random: Math.random,
});

export const { on, onResync } = handlers;
export const { read, command, notify, focus, repeatUnread, connect, disconnect, ping, retryNow, retryAt } = socket;
export const { state: connectionState, isReplaying, isInFocus } = socket;
export const connectedUserId = socket.userId;

/** Makes all parts of the client fetch a channel again, because it has missed events while it was out of focus. */
export const reportGap = (channelId: string) =>
  handlers.handle({ ev: "gap", d: { messages: [`channel:${channelId}`], changes: [] } });

let chooseCommunity: (() => string | undefined) | undefined;

/** Sets the function that chooses the community in the URL of each new websocket. */
export function routeSocketsBy(choose: typeof chooseCommunity) {
  chooseCommunity = choose;
}

function openWebSocket(listener: TransportListener): Transport {
  const scheme = location.protocol === "https:" ? "wss" : "ws";
  const path = socketPath(chooseCommunity?.());
  const webSocket = new WebSocket(`${scheme}://${location.host}${path}`, ["rookery.v2.json", "rookery.v1.json"]);
  let hasOpened = false;
  webSocket.onopen = () => {
    hasOpened = true;
    handshakeSucceeded();
    listener.opened();
  };
  webSocket.onerror = () => hasOpened || handshakeFailed(path).then((refusal) => refusal && socket.postpone(refusal));
  const expanding = expandingPages(listener, (error) => {
    reportError(error);
    webSocket.close(); // the next connection repeats the request
  });
  webSocket.binaryType = "arraybuffer";
  webSocket.onmessage = ({ data }) => expanding.received(data);
  webSocket.onclose = ({ code, reason }) => expanding.closed(code, reason);
  return {
    send: (text) => webSocket.readyState === WebSocket.OPEN && webSocket.send(text),
    close: (code) => webSocket.close(code),
  };
}

/** Checks the connection whenever the network changes or the user returns to the page. */
export function watchNetwork() {
  const check = () => {
    if (!refusals.remainingMs) retryNow();
    socket.ping();
  };
  addEventListener("offline", socket.ping);
  addEventListener("online", check);
  document.addEventListener("visibilitychange", () => {
    if (!document.hidden) check();
  });
}
