import { type Cancel, type Clock, elapsed } from "./clock.js";
import { parseFrame } from "./ditto.js";
import { Failure, type FailureFacts, offline } from "./failure.js";
import type { Frame } from "./frame.js";
import type { EventHandlers } from "./handlers.js";
import { canInflate } from "./inflate.js";
import { NewestAnswers } from "./newest-answers.js";
import { Pacer } from "./pacer.js";
import { StreamPositions } from "./positions.js";
import type { Refusals } from "./refusal.js";
import { PendingRequests } from "./requests.js";
import type { Operations } from "./types.js";

/**
 * "waiting": the connection broke, and the client connects again at `retryAt`;
 * "ended": the login has ended, so the client does not connect again.
 */
export type ConnectionState = "closed" | "connecting" | "online" | "waiting" | "ended";

/** What a Socket reports. It assigns each `value`, so these can be the signals of any UI library. */
export interface Status {
  state: { value: ConnectionState };
  /** When the client connects again, in ms since 1970. */
  retryAt: { value: number };
  /** Whose session it is. A login in another tab replaces the cookie, and so the user of the next session. */
  userId: { value: string };
  /** Whether the events that a resumed session has missed are still arriving. */
  isReplaying: { value: boolean };
}

/** One websocket. `send` drops the text unless the websocket is open. */
export interface Transport {
  send(text: string): void;
  close(code?: number): void;
}

export interface TransportListener {
  opened(): void;
  received(text: string): void;
  closed(code: number, reason: string): void;
}

/** Everything that a Socket knows of its surroundings. */
export interface Environment {
  clock: Clock;
  /** Opens a websocket to the server. It calls the listener only after it has returned. */
  open(listener: TransportListener): Transport;
  token: {
    current(): string;
    /** Resolves when no renewal is in progress. */
    ready(): Promise<unknown>;
    /** Fails with status 401 when the login has ended. */
    renew(): Promise<unknown>;
  };
  handlers: EventHandlers;
  refusals: Refusals;
  status: Status;
  hello: { mode: "all" | "focused"; client: { name: string; version?: string } };
  /** A number from 0 to 1. */
  random(): number;
  /** Without a page, each event is handled at once. */
  page?: {
    /** Called when the socket starts to wait for the server. Returns a function to call when the wait is over. */
    beginWork(): () => void;
    isHidden(): boolean;
    /** Runs the handlers of several events, and renders the page once. */
    batch(run: () => void): void;
  };
}

type Limits = { frameBytes: number; frames: number; frameWindowMs: number };
type Greeting = { session: string; user?: { id: string }; replayed?: number; limits?: Limits };

/** The close codes of the protocol that need a special reaction. After all others the client resumes its session. */
const closeCode = { goingAway: 4000, badToken: 4003, loginEnded: 4004, sessionTaken: 4011 };
/** How often a read is sent while the server fails. */
const readAttempts = 5;
/** Room in a frame for the id and the name of the operation. */
const envelopeBytes = 512;
/**
 * The client handles events at most this often, in ms, and renders the page once for all of them. After a pause, an
 * event is handled at once.
 */
const renderInterval = 100;
/** The protocol asks for an acknowledgment after this many events, or after this time in ms. */
const acknowledgeCount = 100;
const acknowledgeInterval = 10_000;
/** The client pings after this time without a frame, in ms. */
const longestSilence = 40_000;
/** The server must answer a ping or a request within this time, in ms. */
const replyTimeout = 5000;
/**
 * A large reply on a slow link looks like a dead link. So the client waits as long as the server does if the link has
 * answered just before a page, and after a timeout.
 */
const slowReplyTimeout = 60_000;
const pageOperations = [
  "message.list",
  "message.listGroup",
  "message.range",
  "message.around",
  "dm.messages",
  "thread.list",
];

/**
 * A session with the server, which outlives its websockets. deploy/docs/native-protocol.md describes it. The public
 * functions are bound to the instance. Timers run only between `connect` and the end of the session.
 */
export class Socket {
  readonly #env: Environment;
  readonly #clock: Clock;
  readonly #status: Status;
  readonly #requests: PendingRequests;
  readonly #pacer: Pacer;
  readonly #answers = new NewestAnswers();
  readonly #positions = new StreamPositions();

  /** A copy of the status, because an effect that reads a signal subscribes to it. */
  #state: ConnectionState = "closed";
  #transport?: Transport;
  #session = "";
  /** Whether requests follow the hello of a new session. The server holds them until it has sent "ready". */
  #isPipelining = false;
  #inFocus = { channels: [] as string[], community: undefined as string | undefined };
  /** The largest frame that the server accepts. It announces its own limit in "ready". */
  #maxFrameBytes = 524_288;
  #failedAttempts = 0;
  /** Whether the token was renewed since the client was last online. */
  #hasNewToken = false;
  #lastFrameAt = 0;
  /** How long a ping may wait behind replies, in ms. */
  #pongTimeout = replyTimeout;

  #queuedEvents: Frame[] = [];
  #lastHandledAt = 0;
  /** The number of the last event that was handled, and the last one that the server knows to be handled. */
  #lastEvent = 0;
  #lastAcknowledged = 0;
  #lastReplayed = 0;

  #endWork?: () => void;
  #cancelReconnect?: Cancel;
  #cancelPingTimeout?: Cancel;
  #cancelIntervals?: Cancel[];

  constructor(env: Environment) {
    this.#env = env;
    this.#clock = env.clock;
    this.#status = env.status;
    this.#pacer = new Pacer(env.clock, (text) => this.#transport?.send(text));
    this.#requests = new PendingRequests(
      env.clock,
      env.refusals,
      (frame) => this.#sendAfterHello(frame),
      () => this.#reportWork(),
    );
  }

  /**
   * Sends a request that has no effect on the server. It waits for a connection, and is repeated when the connection
   * breaks or the server is busy.
   */
  read = <K extends keyof Operations>(op: K, payload: Operations[K]["in"]): Promise<Operations[K]["out"]> =>
    this.#answers.of(op + JSON.stringify(payload), this.#request(op, payload, readAttempts));

  /**
   * Sends a request that changes something, at most once. It fails with the code "offline" when the connection breaks
   * before the reply: then nobody knows whether the server has executed it.
   */
  command = <K extends keyof Operations>(op: K, payload: Operations[K]["in"]): Promise<Operations[K]["out"]> =>
    this.#request(op, payload, 0);

  /** Sends a message that has no reply. It is dropped while there is no connection. */
  notify = (op: string, payload: unknown) => this.#sendIfOnline({ op, d: payload });

  /**
   * Informs the server which channels and which community the client shows. The server sends all events of these
   * channels, and for all others only that they have turned unread.
   */
  focus = (channels: string[], community?: string) => {
    if (community === this.#inFocus.community && channels.join() === this.#inFocus.channels.join()) return;
    this.#inFocus = { channels, community };
    this.#sendAfterHello({ op: "focus", d: this.#inFocus });
  };

  isInFocus = (channelId: string) => this.#inFocus.channels.includes(channelId);

  /** Makes the server say again when a channel out of focus has a new message, also for those that are unread already. */
  repeatUnread = () => this.notify("focus", { ...this.#inFocus, repeat: true });

  /**
   * Connects, and connects again whenever the connection breaks, until `disconnect` is called. An access token must exist
   * or be on its way.
   */
  connect = () => {
    this.#cancelReconnect?.();
    this.#cancelIntervals ??= [
      this.#clock.every(replyTimeout, () => this.#pingAfterSilence()),
      this.#clock.every(acknowledgeInterval, () => this.#acknowledge()),
    ];
    this.#setState("connecting");
    this.#lastFrameAt = this.#clock.now();
    const isCurrent = () => this.#transport === transport;
    const transport: Transport = this.#env.open({
      opened: () =>
        this.#env.token.ready().then(
          () => isCurrent() && this.#sendHello(),
          () => transport.close(),
        ),
      received: (text) => isCurrent() && this.#handleFrame(parseFrame(text)),
      closed: (code, reason) => isCurrent() && this.#handleClose(code, reason),
    });
    this.#transport = transport;
  };

  /** Ends the session. The others see at once that the user is offline. */
  disconnect = () => {
    this.#transport?.close(1000);
    this.#endSession("closed");
  };

  /** Moves the next attempt to connect, because the server has refused the last one. */
  postpone = (refusal: FailureFacts) => {
    if (this.#status.state.value !== "waiting") return;
    this.#cancelReconnect?.();
    this.#reconnectLater(this.#env.refusals.waitAfter(refusal));
  };

  /** Connects at once instead of at `retryAt`. */
  retryNow = () => {
    if (this.#status.state.value === "waiting") this.connect();
  };

  /** Gives up the websocket, which may belong to another network, and connects at once. */
  reconnect = () => {
    this.#dropTransport();
    this.retryNow();
  };

  isAwaitingPong = () => !!this.#cancelPingTimeout;

  /**
   * Sends a ping, and connects again when no frame arrives in time. A connection can break without a close event, above
   * all when a device sleeps or changes its network.
   */
  ping = () => {
    if (this.#cancelPingTimeout || !this.#transport) return;
    this.#sendIfOnline({ op: "ping" });
    const awaitsReplies = this.#state === "online" && this.#requests.size > 0;
    this.#cancelPingTimeout = this.#clock.after(awaitsReplies ? this.#pongTimeout : replyTimeout, () => {
      this.#cancelPingTimeout = undefined;
      if (awaitsReplies) this.#pongTimeout = slowReplyTimeout;
      this.#dropTransport();
    });
  };

  #dropTransport() {
    const transport = this.#transport;
    if (!transport) return;
    this.#handleClose(1006, ""); // the browser reports the close only much later
    transport.close();
  }

  #stopAwaitingPong() {
    this.#cancelPingTimeout?.();
    this.#cancelPingTimeout = undefined;
  }

  #setState(state: ConnectionState) {
    this.#state = state;
    this.#reportWork();
    this.#status.state.value = state;
  }

  /** Waiting for a lost connection is no work, because it may never end. */
  #reportWork() {
    const state = this.#state;
    const isWaiting =
      state === "online" ? this.#requests.size > 0 : state === "connecting" && this.#failedAttempts === 0;
    if (isWaiting) this.#endWork ??= this.#env.page?.beginWork();
    else {
      this.#endWork?.();
      this.#endWork = undefined;
    }
  }

  #pingAfterSilence() {
    const expectsReply = this.#requests.size > 0 || this.#status.state.value === "connecting";
    if (elapsed(this.#lastFrameAt, this.#clock) > (expectsReply ? replyTimeout : longestSilence)) this.ping();
  }

  #request<T>(op: string, payload: unknown, attempts: number): Promise<T> {
    const state = this.#status.state.value;
    if (state === "ended" || (attempts === 0 && state !== "online")) return Promise.reject(offline());
    // The server would close the connection because of such a frame.
    if (isLarger(JSON.stringify(payload), this.#maxFrameBytes - envelopeBytes))
      return Promise.reject(new Failure("too_large", 413, "The request is too large."));
    if (pageOperations.includes(op)) this.#sendIfOnline({ op: "ping" });
    return this.#requests.add(op, payload, attempts);
  }

  #sendIfOnline(frame: object) {
    if (this.#status.state.value === "online") this.#pacer.send(JSON.stringify(frame));
  }

  #sendAfterHello(frame: object) {
    if (this.#isPipelining || this.#status.state.value === "online") this.#pacer.send(JSON.stringify(frame));
  }

  /** Sends the first frame of a connection. It resumes the session, if there is one. */
  #sendHello() {
    this.#handleQueuedEvents(); // so that the server does not send them again
    const session = this.#session;
    const d = {
      token: this.#env.token.current(),
      resume: session ? { session, n: this.#lastEvent, at: this.#positions.all() } : undefined,
      ...this.#env.hello,
      focus: this.#inFocus.channels,
      // Version 2 implies the next six. A browser that can't decompress uses version 1.
      passive: true,
      reactions: "counts",
      dittos: true,
      compressedPages: canInflate,
      messageEndsTyping: true,
      figures: false, // omits the unread counts, which start.get returns
    };
    this.#transport?.send(JSON.stringify({ op: "hello", d }));
    this.#isPipelining = !session;
    for (const frame of this.#requests.frames()) this.#sendAfterHello(frame);
  }

  #handleFrame(frame: Frame) {
    this.#stopAwaitingPong();
    this.#lastFrameAt = this.#clock.now();
    if (frame.id !== undefined) {
      this.#handleQueuedEvents(); // the server has sent them before the reply
      this.#requests.handleReply(frame);
      if (this.#requests.size === 0) this.#pongTimeout = replyTimeout;
      return;
    }
    const precedesReplies = frame.ev === "pong" || frame.ev === "ready" || frame.ev === "resumed";
    if (precedesReplies && this.#requests.hasAnyOf(pageOperations)) this.#pongTimeout = slowReplyTimeout;
    switch (frame.ev) {
      case "ready": // a new session
        this.#resetEventNumbers();
        this.#goOnline(frame.d as Greeting);
        return this.#env.handlers.resync();
      case "resumed":
        return this.#goOnline(frame.d as Greeting);
      case "reset": // the session can't be resumed; "ready" follows
        return this.#resetEventNumbers();
      case "pong":
        return;
      default:
        return this.#queueEvent(frame);
    }
  }

  /** Called when the server has accepted the connection. Sends the requests that are still waiting for a reply. */
  #goOnline({ session, user, limits, replayed = 0 }: Greeting) {
    this.#lastReplayed = this.#lastEvent + replayed;
    this.#status.isReplaying.value = replayed > 0;
    if (user) this.#status.userId.value = user.id;
    this.#session = session;
    this.#maxFrameBytes = limits?.frameBytes ?? this.#maxFrameBytes;
    if (limits?.frames) this.#pacer.setLimit(limits.frames, limits.frameWindowMs);
    this.#failedAttempts = 0;
    this.#hasNewToken = false;
    // Subscribers of the state send their own requests at once, and those must not be sent twice.
    const unanswered = this.#isPipelining ? [] : this.#requests.frames();
    this.#isPipelining = false;
    this.#setState("online");
    this.notify("focus", this.#inFocus);
    for (const frame of unanswered) this.#sendIfOnline(frame);
  }

  #queueEvent(event: Frame) {
    this.#queuedEvents.push(event);
    if (this.#env.page?.isHidden() ?? true) return this.#handleQueuedEvents();
    if (this.#queuedEvents.length > 1) return;
    const delay = Math.max(0, renderInterval - elapsed(this.#lastHandledAt, this.#clock));
    this.#clock.after(delay, () => this.#handleQueuedEvents());
  }

  /** Handles all queued events at once, so that the page is rendered only once. */
  #handleQueuedEvents() {
    const events = this.#queuedEvents;
    if (events.length === 0) return;
    this.#queuedEvents = [];
    this.#lastHandledAt = this.#clock.now();
    const handleAll = () => {
      for (const event of events) {
        if (event.n) this.#lastEvent = event.n;
        this.#positions.advance(event);
        this.#env.handlers.handle(event);
      }
    };
    if (this.#env.page) this.#env.page.batch(handleAll);
    else handleAll();
    this.#status.isReplaying.value = this.#lastEvent < this.#lastReplayed;
    if (this.#lastEvent - this.#lastAcknowledged >= acknowledgeCount) this.#acknowledge();
  }

  /** Lets the server free the memory of the events that the client has handled. */
  #acknowledge() {
    if (this.#lastEvent === this.#lastAcknowledged) return;
    this.#lastAcknowledged = this.#lastEvent;
    this.#sendIfOnline({ op: "ack", n: this.#lastEvent });
  }

  #resetEventNumbers() {
    this.#lastEvent = this.#lastAcknowledged = 0;
    this.#positions.clear();
  }

  #handleClose(code: number, reason: string) {
    this.#transport = undefined;
    this.#stopAwaitingPong();
    this.#isPipelining = false;
    this.#pacer.reset();
    this.#requests.fail("commands");
    if (code === closeCode.loginEnded) return this.#endSession("ended");
    if (code === closeCode.sessionTaken) this.#session = "";
    if (code === closeCode.badToken) return this.#reconnectWithNewToken();
    const retryAfterMs = delayOf(reason);
    if (code === closeCode.goingAway || !retryAfterMs) return this.#reconnectLater(retryAfterMs);
    this.#reconnectLater(this.#env.refusals.waitAfter({ code: "unavailable", retryAfterMs }));
  }

  #reconnectWithNewToken() {
    this.#failedAttempts++;
    this.#setState("connecting");
    let isCanceled = false;
    this.#cancelReconnect = () => {
      isCanceled = true;
    };
    this.#env.token.renew().then(
      () => {
        if (isCanceled) return;
        if (this.#hasNewToken) return this.#reconnectLater(); // the server has refused a new token too
        this.#hasNewToken = true;
        this.connect();
      },
      (failure: Failure) => {
        if (isCanceled) return;
        if (failure.status === 401) return this.#endSession("ended");
        this.#reconnectLater(this.#env.refusals.waitAfter(failure) + this.#nextDelay());
      },
    );
  }

  #reconnectLater(delay = this.#nextDelay()) {
    this.#failedAttempts++;
    this.#setState("waiting");
    this.#status.retryAt.value = this.#clock.now() + delay;
    this.#cancelReconnect = this.#clock.after(delay, this.connect);
  }

  /** The delay doubles with each failed attempt, and is random so that clients do not reconnect at the same moment. */
  #nextDelay(): number {
    const longest = this.#env.page?.isHidden() ? 15_000 : 5000;
    return Math.min(longest, 250 * 2 ** this.#failedAttempts) * (0.5 + this.#env.random());
  }

  #endSession(state: "closed" | "ended") {
    for (const cancel of [this.#cancelReconnect, this.#cancelPingTimeout, ...(this.#cancelIntervals ?? [])]) cancel?.();
    this.#transport = this.#cancelPingTimeout = this.#cancelIntervals = undefined;
    this.#session = "";
    this.#queuedEvents = [];
    this.#resetEventNumbers();
    this.#isPipelining = false;
    this.#pacer.reset();
    this.#requests.fail("all");
    this.#setState(state);
  }
}

/** A character takes at most 3 bytes, so most texts need no exact count. */
const isLarger = (text: string, bytes: number) =>
  text.length * 3 > bytes && new TextEncoder().encode(text).length > bytes;

/** A server that is busy says how long to wait. One that stops gives each client a different time. */
function delayOf(reason: string): number | undefined {
  try {
    return (JSON.parse(reason) as { retryAfterMs?: number }).retryAfterMs;
  } catch {
    return undefined;
  }
}
