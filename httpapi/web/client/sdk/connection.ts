import { type Cancel, systemClock } from "./clock.js";
import { Failure } from "./failure.js";
import type { EventHandlers } from "./handlers.js";
import { keepAlive } from "./keep-alive.js";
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
  /** The login has ended, and no request or loop has failed because of it. */
  onUnnoticedEnd(failure: Failure): void;
  report(error: unknown): void;
}

/** A Socket from a login until the program closes it or the login ends. */
export class Connection {
  readonly socket: Socket;
  readonly login: Login;
  /** Whether the program has asked the server to end the login. */
  isEndExpected = false;

  readonly #setup: ConnectionSetup;
  readonly #tasks = new Set<AbortController>();
  readonly #waiters = new Set<() => void>();
  #state: ConnectionState = "closed";
  #stopKeepingAlive?: Cancel;
  /** Why the connection has ended. */
  #end?: Failure;
  /** The program's last report, which is repeated after each reconnect. */
  #presence?: { idle: boolean };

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

  /**
   * Returns a signal that aborts with a Failure when the connection ends, or with the caller's signal. Each task has its own,
   * because Node.js warns about a signal with many listeners.
   */
  beginTask(callers?: AbortSignal | null): { signal: AbortSignal; end(): void } {
    const task = new AbortController();
    if (this.#end) task.abort(this.#end);
    this.#tasks.add(task);
    const signal = callers ? AbortSignal.any([task.signal, callers]) : task.signal;
    return { signal, end: () => this.#tasks.delete(task) };
  }

  run<T>(callers: AbortSignal | null | undefined, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const { signal, end } = this.beginTask(callers);
    return work(signal).finally(end);
  }

  open() {
    if (this.#end) throw this.#end;
    this.socket.connect();
    this.#stopKeepingAlive = keepAlive(this.socket, this.login.token, this.#setup.refusals);
  }

  close(reason = new Failure("closed", 400, "The client is closed.")) {
    if (this.#end) return;
    this.#end = reason;
    this.socket.disconnect();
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

  /**
   * Returns a function to call when the server has acknowledged the report. From then on only `true` is repeated, because
   * `false` counts as activity.
   */
  keepPresence(idle: boolean): () => void {
    const presence = { idle };
    this.#presence = presence;
    return () => {
      if (!idle && this.#presence === presence) this.#presence = undefined;
    };
  }

  #repeatPresence({ idle }: { idle: boolean }) {
    this.socket.command("presence.online", { idle }).then(this.keepPresence(idle), () => undefined);
  }

  #changeState(state: ConnectionState) {
    const hasChanged = state !== this.#state;
    this.#state = state;
    if (state === "online" && this.#presence) this.#repeatPresence(this.#presence);
    if (state === "online") for (const done of this.#waiters) done();
    if (state === "ended") {
      this.#end = new Failure(
        "unauthorized",
        401,
        "The login has ended, or the bot's token was reset.",
        unauthenticated,
      );
      void this.login.forget();
      if (this.#tasks.size === 0 && !this.isEndExpected) this.#setup.onUnnoticedEnd(this.#end);
    }
    if (this.#end) {
      this.#stopKeepingAlive?.();
      void this.login.stopFollowingTabs();
      for (const task of this.#tasks) task.abort(this.#end);
    }
    if (hasChanged) queueMicrotask(() => this.#setup.onState(state)); // a handler may call the Socket, which isn't done yet
  }
}
