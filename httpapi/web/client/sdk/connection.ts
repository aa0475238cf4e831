import { type Cancel, systemClock } from "./clock.js";
import { Failure } from "./failure.js";
import type { EventHandlers } from "./handlers.js";
import { type Login, unauthenticated } from "./login.js";
import type { Refusals } from "./refusal.js";
import { waitFor } from "./retry.js";
import { type ConnectionState, type Environment, Socket } from "./socket.js";
import { subprotocols, transportOf } from "./websocket.js";

export interface ConnectionSetup {
  url: URL;
  login: Login;
  handlers: EventHandlers;
  refusals: Refusals;
  hello: Environment["hello"];
  newWebSocket(url: string, protocols: string[]): WebSocket;
  onState(state: ConnectionState): void;
  report(error: unknown): void;
}

const renewalCheckMs = 60_000;

/** A Socket from a login until the program closes it or the login ends. */
export class Connection {
  readonly socket: Socket;
  readonly login: Login;

  readonly #setup: ConnectionSetup;
  readonly #end = new AbortController();
  readonly #waiters = new Set<() => void>();
  #state: ConnectionState = "closed";
  #cancelRenewal?: Cancel;

  constructor(setup: ConnectionSetup) {
    const { login, handlers, refusals, hello } = setup;
    const url = `${setup.url.origin.replace("http", "ws")}/ws`;
    const state = Object.defineProperty({ value: this.#state }, "value", {
      get: () => this.#state,
      set: (next: ConnectionState) => this.#changeState(next),
    });
    this.#setup = setup;
    this.login = login;
    this.socket = new Socket({
      clock: systemClock,
      open(listener) {
        const webSocket = setup.newWebSocket(url, subprotocols);
        // Some versions of Node.js send no close event after a failed handshake.
        webSocket.onerror = () => queueMicrotask(() => listener.closed(1006, ""));
        return transportOf(webSocket, listener, setup.report);
      },
      token: login.token,
      handlers,
      refusals,
      status: { state, retryAt: { value: 0 }, userId: { value: "" }, isReplaying: { value: false } },
      hello,
      random: Math.random,
    });
  }

  get state() {
    return this.#state;
  }

  /** Aborts with a Failure when the connection has ended. */
  get signal() {
    return this.#end.signal;
  }

  /** The socket needs no new tokens, but a login expires without them. */
  open() {
    this.signal.throwIfAborted();
    this.socket.connect();
    this.#cancelRenewal = systemClock.every(renewalCheckMs, this.login.token.renewIfDue);
  }

  close() {
    if (!this.signal.aborted) this.socket.disconnect();
  }

  /** Resolves when the socket is online, or at the deadline, in ms since 1970. */
  async whenOnline(deadline: number, signal: AbortSignal) {
    while (this.#state !== "online" && Date.now() < deadline) {
      await waitFor((done) => {
        const cancelTimeout = systemClock.after(Math.min(deadline - Date.now(), 3600_000), done);
        this.#waiters.add(done);
        return () => {
          cancelTimeout();
          this.#waiters.delete(done);
        };
      }, signal);
    }
  }

  #changeState(state: ConnectionState) {
    const hasChanged = state !== this.#state;
    this.#state = state;
    if (state === "online") for (const done of this.#waiters) done();
    if (state === "closed") this.#end.abort(new Failure("closed", 400, "The client is closed."));
    if (state === "ended") {
      this.#end.abort(new Failure("unauthorized", 401, "The login has ended.", unauthenticated));
      this.login.forget().catch(this.#setup.report);
    }
    if (this.signal.aborted) this.#cancelRenewal?.();
    if (hasChanged) this.#setup.onState(state);
  }
}
