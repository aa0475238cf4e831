import { batch, signal } from "@preact/signals";
import { systemClock } from "../sdk/clock";
import { EventHandlers } from "../sdk/handlers";
import { keepAlive } from "../sdk/keep-alive";
import { type ConnectionState, Socket, type Transport, type TransportListener } from "../sdk/socket";
import { subprotocols, transportOf } from "../sdk/websocket";
import { token } from "./access";
import { handshakeFailed, handshakeSucceeded, socketPath } from "./handshake";
import { pendingWork } from "./pending-work";
import { refusals } from "./refusal";

// The page's connection to the server: one Socket, with the browser as its environment.

export const connectionState = signal<ConnectionState>("closed");
export const retryAt = signal(0);
export const connectedUserId = signal("");
export const isReplaying = signal(false);

const handlers = new EventHandlers((error) => reportError(error));
const socket = new Socket({
  clock: systemClock,
  open: openWebSocket,
  token,
  handlers,
  refusals,
  status: { state: connectionState, retryAt, userId: connectedUserId, isReplaying },
  hello: { mode: "focused", client: { name: "rookery-web", version: "1" } },
  random: Math.random,
  page: { beginWork: () => pendingWork.begin(), isHidden: () => document.hidden, batch },
});

export const { on, onResync } = handlers;
export const { read, command, notify, focus, repeatUnread, connect, disconnect, ping, retryNow, isInFocus } = socket;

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
  const webSocket = new WebSocket(`${scheme}://${location.host}${path}`, subprotocols);
  let hasOpened = false;
  const opened = () => {
    hasOpened = true;
    handshakeSucceeded();
    listener.opened();
  };
  webSocket.onerror = () => hasOpened || handshakeFailed(path).then((refusal) => refusal && socket.postpone(refusal));
  return transportOf(webSocket, { ...listener, opened }, (error) => reportError(error));
}

export const keepConnectionAlive = () => keepAlive(socket, token, refusals);
