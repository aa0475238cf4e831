import { batch, signal } from "@preact/signals";
import { accessToken, accessTokenReady, renewAccessToken } from "./access";
import { type Frame, handleEvent, resync } from "./event";
import { Failure, offline } from "./failure";
import { newestAnswer } from "./newest";
import { StreamPositions } from "./positions";
import type { Operations } from "./types";

export { on, onResync } from "./event";

// The connection to the server. protocol/rookeryws/doc.go describes the protocol.

/**
 * "waiting": the connection broke, and the client connects again at `retryAt`;
 * "ended": the login has ended, so the client does not connect again.
 */
export type ConnectionState = "closed" | "connecting" | "online" | "waiting" | "ended";

export const connectionState = signal<ConnectionState>("closed");
/** When the client connects again, in ms since 1970. */
export const retryAt = signal(0);

interface Request {
  op: string;
  payload: unknown;
  /** How often the request may still be sent while the server is busy. 0: it has an effect, so it is never repeated. */
  attemptsLeft: number;
  resolve: (value: never) => void;
  reject: (reason: Failure) => void;
}

/** The requests without a reply yet, by their ids. */
const requests = new Map<number, Request>();
const positions = new StreamPositions();

let socket: WebSocket | undefined;
let session = "";
/** The number of the last event that was handled, and the last one that the server knows to be handled. */
let lastEvent = 0;
let lastAcknowledged = 0;
let lastRequestId = 0;
let failedAttempts = 0;
let reconnectTimer = 0;
let pingTimer = 0;
let lastFrameAt = 0;
let lastHandledAt = 0;
let inFocus = { channels: [] as string[], community: undefined as string | undefined };
let queuedEvents: Frame[] = [];

/**
 * Sends a request that has no effect on the server. It waits for a connection, and is repeated when the connection
 * breaks or the server is busy.
 */
export function read<K extends keyof Operations>(op: K, payload: Operations[K]["in"]): Promise<Operations[K]["out"]> {
  return newestAnswer(op + JSON.stringify(payload), send(op, payload, 5));
}

/**
 * Sends a request that changes something, at most once. It fails with the code "offline" when the connection breaks
 * before the reply: then nobody knows whether the server has executed it.
 */
export function command<K extends keyof Operations>(
  op: K,
  payload: Operations[K]["in"],
): Promise<Operations[K]["out"]> {
  return send(op, payload, 0);
}

/** Sends a message that has no reply. It is dropped while there is no connection. */
export function notify(op: string, payload: unknown) {
  if (connectionState.value === "online") transmit({ op, d: payload });
}

/**
 * Informs the server which channels and which community the client shows. The server sends all events of these channels,
 * and only the number of new messages for all others.
 */
export function focus(channels: string[], community?: string) {
  if (community === inFocus.community && channels.join() === inFocus.channels.join()) return;
  inFocus = { channels, community };
  notify("focus", inFocus);
}

/** Whether the client receives all events of a channel, not only the number of new messages. */
export const isInFocus = (channel: string) => inFocus.channels.includes(channel);

function send<T>(op: string, payload: unknown, attemptsLeft: number): Promise<T> {
  return new Promise((resolve, reject) => {
    const mayWait = attemptsLeft > 0;
    if (connectionState.value === "ended" || (!mayWait && connectionState.value !== "online")) return reject(offline());
    const id = ++lastRequestId;
    if (isTooLarge(payload)) return reject(new Failure("too_large", 413, "The request is too large."));
    requests.set(id, { op, payload, attemptsLeft, resolve: resolve as (value: never) => void, reject });
    if (connectionState.value === "online") transmit({ id, op, d: payload });
  });
}

/** The largest frame that the server accepts. It announces its own limit in "ready". */
let maxFrameBytes = 524_288;
/** Room for the id and the name of the operation. */
const envelopeBytes = 512;

/** Whether the server would close the connection because of this payload. */
function isTooLarge(payload: unknown): boolean {
  const json = JSON.stringify(payload);
  const maxPayloadBytes = maxFrameBytes - envelopeBytes;
  // A character takes at most 3 bytes, so most payloads need no exact count.
  return json.length * 3 > maxPayloadBytes && new Blob([json]).size > maxPayloadBytes;
}

function transmit(frame: object) {
  if (socket?.readyState === WebSocket.OPEN) socket.send(JSON.stringify(frame));
}

/**
 * Connects, and connects again whenever the connection breaks, until `disconnect` is called. An access token must exist
 * or be on its way.
 */
export function connect() {
  clearTimeout(reconnectTimer);
  connectionState.value = "connecting";
  lastFrameAt = Date.now();
  const next = new WebSocket(
    `${location.protocol === "https:" ? "wss" : "ws"}://${location.host}/ws`,
    "rookery.v1.json",
  );
  socket = next;
  next.onopen = () =>
    accessTokenReady().then(
      () => socket === next && transmit(helloFrame()),
      () => next.close(),
    );
  next.onmessage = (message) => socket === next && handleFrame(JSON.parse(message.data as string) as Frame);
  next.onclose = (event) => socket === next && handleClose(event);
}

/** Ends the session. The others see at once that the user is offline. */
export function disconnect() {
  clearTimeout(reconnectTimer);
  socket?.close(1000);
  socket = undefined;
  forgetSession();
  connectionState.value = "closed";
}

function forgetSession() {
  session = "";
  resetEventNumbers();
  queuedEvents = [];
  for (const [id, request] of requests) {
    requests.delete(id);
    request.reject(offline());
  }
}

function resetEventNumbers() {
  lastEvent = lastAcknowledged = 0;
  positions.clear();
}

/** The first frame of a connection. It resumes the session, if there is one. */
function helloFrame() {
  handleQueuedEvents(); // so that the server does not send them again
  const resume = session ? { session, n: lastEvent, at: positions.all() } : undefined;
  const d = {
    token: accessToken(),
    resume,
    mode: "focused",
    focus: inFocus.channels,
    reactions: "counts",
    figures: false, // omits the unread counts, which start.get returns
    client: { name: "rookery-web", version: "1" },
  };
  return { op: "hello", d };
}

function handleFrame(frame: Frame) {
  lastFrameAt = Date.now();
  if (frame.id !== undefined) return handleReply(frame);
  switch (frame.ev) {
    case "ready": // a new session
      resetEventNumbers();
      goOnline(frame.d as Greeting);
      return resync();
    case "resumed":
      return goOnline(frame.d as Greeting);
    case "reset": // the session can't be resumed; "ready" follows
      return resetEventNumbers();
    case "pong":
      return;
  }
  queuedEvents.push(frame);
  if (document.hidden) handleQueuedEvents();
  else if (queuedEvents.length === 1)
    setTimeout(handleQueuedEvents, Math.max(0, lastHandledAt + renderInterval - Date.now()));
}

/**
 * The client handles events at most this often, in ms, and renders the page once for all of them. After a pause, an
 * event is handled at once.
 */
const renderInterval = 100;

/** Handles all queued events at once, so that the page is rendered only once. */
function handleQueuedEvents() {
  if (queuedEvents.length === 0) return;
  const events = queuedEvents;
  queuedEvents = [];
  lastHandledAt = Date.now();
  batch(() => {
    for (const event of events) {
      if (event.n) lastEvent = event.n;
      positions.advance(event);
      handleEvent(event);
    }
  });
  if (lastEvent - lastAcknowledged >= 100) acknowledge(); // the protocol asks for it every 100 events
}

/** Lets the server free the memory of the events that the client has handled. */
function acknowledge() {
  if (lastEvent === lastAcknowledged) return;
  lastAcknowledged = lastEvent;
  notify("ack", { n: lastEvent });
}

function handleReply(frame: Frame) {
  const id = frame.id ?? 0;
  const request = requests.get(id);
  if (!request) return;
  handleQueuedEvents(); // the server has sent them before the reply
  const failure = frame.err && new Failure(frame.err.code, frame.err.status, frame.err.message, frame.err);
  if (failure?.temporary && --request.attemptsLeft > 0) {
    setTimeout(
      () => connectionState.value === "online" && transmit({ id, op: request.op, d: request.payload }),
      failure.retryAfterMs || 1000,
    );
    return;
  }
  requests.delete(id);
  if (failure) request.reject(failure);
  else request.resolve(frame.ok as never);
}

type Greeting = { session: string; limits?: { frameBytes: number } };

/** Called when the server has accepted the connection. Sends the requests that are still waiting for a reply. */
function goOnline(greeting: Greeting) {
  session = greeting.session;
  maxFrameBytes = greeting.limits?.frameBytes ?? maxFrameBytes;
  failedAttempts = 0;
  // Subscribers of the state send their own requests at once, and those must not be sent twice.
  const unanswered = [...requests];
  connectionState.value = "online";
  notify("focus", inFocus);
  for (const [id, request] of unanswered) transmit({ id, op: request.op, d: request.payload });
}

/** The close codes of the protocol that need a special reaction. After all others the client resumes its session. */
const closeCode = { goingAway: 4000, badToken: 4003, loginEnded: 4004, sessionTaken: 4011 };

function handleClose({ code, reason }: Pick<CloseEvent, "code" | "reason">) {
  socket = undefined;
  for (const [id, request] of requests) {
    if (request.attemptsLeft > 0) continue;
    requests.delete(id);
    request.reject(offline());
  }
  if (code === closeCode.loginEnded) return endLogin();
  if (code === closeCode.sessionTaken) session = "";
  if (code === closeCode.badToken && failedAttempts === 0) {
    failedAttempts++; // if the server refuses the new token as well, the client waits before the next attempt
    connectionState.value = "connecting";
    return void renewAccessToken().then(connect, handleFailedRenewal);
  }
  reconnectLater(code === closeCode.goingAway ? delayOf(reason) : undefined);
}

/** A server that stops informs each client how long to wait, so that they do not all reconnect at the same moment. */
function delayOf(reason: string): number | undefined {
  try {
    return (JSON.parse(reason) as { retryAfterMs?: number }).retryAfterMs;
  } catch {
    return undefined;
  }
}

function handleFailedRenewal(reason: Failure) {
  if (reason.status === 401) endLogin();
  else reconnectLater();
}

/** Called when the server has ended the login. The client then shows the login page. */
function endLogin() {
  forgetSession();
  connectionState.value = "ended";
}

/** The delay doubles with each failed attempt, and is random so that clients do not reconnect at the same moment. */
function nextDelay(): number {
  const longest = document.hidden ? 15_000 : 5000;
  return Math.min(longest, 250 * 2 ** failedAttempts) * (0.5 + Math.random());
}

function reconnectLater(delay = nextDelay()) {
  failedAttempts++;
  connectionState.value = "waiting";
  retryAt.value = Date.now() + delay;
  clearTimeout(reconnectTimer);
  reconnectTimer = setTimeout(connect, delay);
}

/** Connects at once instead of at `retryAt`. */
export function retryNow() {
  if (connectionState.value !== "waiting") return;
  clearTimeout(reconnectTimer);
  connect();
}

// A connection can break without a close event, above all when a device sleeps or changes its network.

/** The client pings after this time without a frame, in ms. */
const longestSilence = 40_000;
/** The server must answer a ping or a request within this time, in ms. */
const replyTimeout = 5000;

/** Sends a ping, and closes the connection when no frame arrives in time. */
function ping() {
  if (pingTimer || !socket) return;
  const pinged = socket;
  const pingedAt = Date.now();
  if (connectionState.value === "online") transmit({ op: "ping" });
  pingTimer = setTimeout(() => {
    pingTimer = 0;
    if (socket !== pinged || lastFrameAt >= pingedAt) return;
    handleClose({ code: 1006, reason: "" }); // the browser reports the close only much later
    pinged.close();
  }, replyTimeout);
}

/** Pings if the server has not sent anything for too long. */
function pingAfterSilence() {
  const expectsReply = requests.size > 0 || connectionState.value === "connecting";
  if (Date.now() - lastFrameAt > (expectsReply ? replyTimeout : longestSilence)) ping();
}

function checkConnection() {
  retryNow();
  ping();
}

addEventListener("offline", ping);
addEventListener("online", checkConnection);
document.addEventListener("visibilitychange", () => {
  if (!document.hidden) checkConnection();
});
setInterval(pingAfterSilence, replyTimeout);
setInterval(acknowledge, 10_000); // the protocol asks for it every 10 seconds
