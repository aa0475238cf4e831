import { askInBrowser, type OpenBrowser } from "./browser-login.js";
import { type Cancel, systemClock } from "./clock.js";
import { Connection } from "./connection.js";
import { Failure, failureFrom } from "./failure.js";
import { type Conversation, Feed, type FeedMessage, type FeedOptions } from "./feed.js";
import { EventHandlers } from "./handlers.js";
import { fetchFrom, longTimeoutMs, replyOf } from "./http.js";
import { maxFocus } from "./limits.js";
import { type Credentials, Login, type LoginOptions, unauthenticated } from "./login.js";
import { nonceFields, reads } from "./operations.js";
import { type PagedOperation, pagesOf } from "./paging.js";
import { Refusals } from "./refusal.js";
import { retry } from "./retry.js";
import type { ConnectionState } from "./socket.js";
import type { Operations, PublicUser, SendMessage, Sent, File as StoredFile, Tokens } from "./types.js";
import { Uploader, type UploadOptions } from "./upload.js";
import { newUuid } from "./uuid.js";

export interface ClientOptions extends LoginOptions {
  /** The server's address, such as "https://chat.example.com". */
  url: string;
  /**
   * With "focused", messages and typing arrive only from DMs and from the channels that `messages` follows, up to 20.
   * Other channels send one event "unread". The default is "all".
   */
  mode?: "all" | "focused";
  /** How long a request waits for a connection and is retried, in ms. The default is two minutes. */
  retryForMs?: number;
  /** Replaces the global WebSocket, for example with that of the package ws. */
  WebSocket?: new (
    url: string,
    protocols: string[],
  ) => unknown;
  /** Gets what a handler throws. Without it, that's an uncaught exception. */
  onError?: (error: unknown) => void;
}

/** A request can be left out if all its fields can. */
type Request<K extends keyof Operations> =
  Record<string, never> extends Operations[K]["in"] ? [request?: Operations[K]["in"]] : [request: Operations[K]["in"]];

const defaultName = "rookery-client";
/** How long the first connection may take, in ms. */
const connectTimeoutMs = 20_000;

/** One user's or bot's connection to a Rookery server. It reconnects, resumes and renews its tokens by itself. */
export class Client {
  readonly #options: ClientOptions;
  readonly #url: URL;
  readonly #handlers = new EventHandlers((error) => this.#report(error));
  readonly #refusals = new Refusals(systemClock, Math.random);
  readonly #stateHandlers = new Set<(state: ConnectionState) => void>();
  /** The channel of each feed, in mode "focused". */
  readonly #focus = new Map<Feed, string>();
  #connection?: Connection;
  #userId = "";

  constructor(options: ClientOptions) {
    if (!/^https?:\/\//i.test(options.url))
      throw new TypeError(`url must begin with https:// or http://: ${options.url}`);
    this.#options = options;
    this.#url = new URL(options.url);
  }

  get state(): ConnectionState {
    return this.#connection?.state ?? "closed";
  }

  /** Calls the handler for each event with this name, in the order of the events. Returns a function that removes it. */
  readonly on = this.#handlers.on;

  /** Calls the handler when events may have been lost, and for a new session. Fetch again whatever you keep. */
  readonly onResync = this.#handlers.onResync;

  /** Calls the handler when `state` changes. */
  onState(handler: (state: ConnectionState) => void): Cancel {
    this.#stateHandlers.add(handler);
    return () => this.#stateHandlers.delete(handler);
  }

  /** Logs in and connects. It closes an earlier connection of this client. */
  async logIn(credentials: Credentials): Promise<PublicUser> {
    this.close();
    const connection = this.#newConnection();
    this.#connection = connection;
    try {
      await connection.login.begin(credentials);
      const user = await replyOf<PublicUser>(await this.#fetch(connection, "/api/users/profile", {}));
      this.#userId = user.id;
      connection.open();
      await connection.whenOnline(Date.now() + connectTimeoutMs, connection.signal);
      if (connection.state === "online") return user;
      throw new Failure("offline", 0, `Can't open a WebSocket to ${this.#url.origin}. Does its proxy allow them?`);
    } catch (failure) {
      connection.close();
      throw failure;
    }
  }

  /**
   * Logs in through the user's browser, where single sign-on and passkeys work too. `redirectUri` is a loopback address
   * or has the app's own URL scheme. If the user cancels, it fails with the code "canceled".
   */
  async logInThroughBrowser(redirectUri: string, open: OpenBrowser): Promise<PublicUser> {
    return this.logIn(await askInBrowser(this.#url, this.#options.name ?? defaultName, redirectUri, open));
  }

  /** Ends the login on the server, and closes the connection. */
  async logOut() {
    this.close();
    await this.#connection?.login.end();
  }

  /** Closes the connection, and keeps the login valid. Waiting requests fail, and loops over `messages` end. */
  close() {
    this.#connection?.close();
  }

  /**
   * Calls an operation. It waits for a connection, and for as long as the server asks it to. If the answer is lost, it
   * repeats only reads and new messages. Any other request then fails with the code "offline", and may have had its effect.
   */
  async call<K extends keyof Operations>(op: K, ...[request]: Request<K>): Promise<Operations[K]["out"]> {
    return this.#call(this.#current(), op, request ?? {});
  }

  /** Sends a message, exactly once. Its text can contain Markdown. */
  send(where: Conversation, content: string | (Partial<SendMessage> & { text?: string })): Promise<Sent> {
    const { text = "", ...fields } = typeof content === "string" ? { text: content } : content;
    const spans = [{ type: "PLAINTEXT" as const, text }];
    return this.call("message.send", { ...idOf(where), spans, attachments: [], ...fields });
  }

  /**
   * The messages of a channel or DM from now on, each once and in order, also those that were sent during an outage. It
   * leaves out replies in threads, and throws if the user loses access or the login ends.
   */
  messages(where: Conversation, options: FeedOptions = {}): AsyncGenerator<FeedMessage, void> {
    const connection = this.#current();
    const signal = options.signal ? AbortSignal.any([connection.signal, options.signal]) : connection.signal;
    const range = (request: object) => this.#call(connection, "message.range", request, Infinity, signal);
    const feed = new Feed({ handlers: this.#handlers, userId: this.#userId, range }, idOf(where));
    const beginning = feed.begin(options); // now, and not when the loop asks for the first message
    beginning.catch(() => undefined);
    return (async function* (client) {
      try {
        await beginning;
        client.#setFocus(connection, feed, where.channelId);
        yield* feed.read(signal);
      } catch (failure) {
        if (!options.signal?.aborted && connection.state !== "closed") throw failure;
      } finally {
        client.#setFocus(connection, feed, undefined);
      }
    })(this);
  }

  /** Requests the pages of a list, one for each turn of the loop. The last one may be empty. */
  pages<K extends PagedOperation>(op: K, ...[request]: Request<K>): AsyncGenerator<Operations[K]["out"], void> {
    return pagesOf(op, (request ?? {}) as Operations[K]["in"], (page) => this.#call(this.#current(), op, page));
  }

  /** Uploads a file in parts, and continues after a lost connection. Put its `id` into a message's `attachments`. */
  async upload(file: File, options: Partial<Omit<UploadOptions, "clock">> = {}): Promise<StoredFile> {
    const connection = this.#current();
    const signal = options.signal ? AbortSignal.any([connection.signal, options.signal]) : connection.signal;
    const { upload } = new Uploader(({ path, method, body }) =>
      this.#fetch(connection, path, { method, body, signal }, longTimeoutMs),
    );
    let deadline = this.#deadline();
    const onPartStored = () => {
      deadline = this.#deadline();
      options.onPartStored?.();
    };
    const all = { resourceType: "MESSAGE_ATTACHMENT", key: newUuid(), ...options, signal, onPartStored };
    const attempt = () => upload(file, all);
    const stored = await retry(attempt, this.#refusals, { isSafe: true, deadline: () => deadline, signal });
    options.progress?.(file.size);
    return stored;
  }

  /** Sends a REST request with the login, such as a download from `/api/file/ID`. It throws unless the status is 2xx. */
  async fetch(path: string, init: RequestInit = {}): Promise<Response> {
    const connection = this.#current();
    const isSafe = (init.method ?? "GET").toUpperCase() === "GET";
    const signal = init.signal ? AbortSignal.any([connection.signal, init.signal]) : connection.signal;
    const deadline = this.#deadline();
    const attempt = async () => {
      const response = await this.#fetch(connection, path, { ...init, signal }, isSafe ? undefined : longTimeoutMs);
      if (response.status >= 400) throw await failureFrom(response);
      return response;
    };
    return retry(attempt, this.#refusals, { isSafe, deadline: () => deadline, signal });
  }

  async #call<K extends keyof Operations>(
    connection: Connection,
    op: K,
    request: object,
    deadline = this.#deadline(),
    signal = connection.signal,
  ): Promise<Operations[K]["out"]> {
    const fields = nonceFields[op] ?? [];
    const { nonce, clientNonce } = request as SendMessage;
    const first = fields[0] && !nonce && !clientNonce ? { ...request, [fields[0]]: newUuid() } : request;
    const attempt = async (isRetry: boolean) => {
      await connection.whenOnline(deadline, signal);
      const payload = isRetry && fields.includes("delayed") ? { ...first, delayed: true } : first;
      return connection.socket.command(op, payload as Operations[K]["in"]);
    };
    const isSafe = reads.has(op) || fields.length > 0;
    const reply = await retry(attempt, this.#refusals, { isSafe, deadline: () => deadline, signal });
    if (op === "account.password") await connection.login.adopt(reply as Tokens); // it has ended the old login
    return reply;
  }

  #fetch({ login: { token } }: Connection, path: string, init: RequestInit, timeoutMs?: number) {
    const url = new URL(path, this.#url);
    if (url.origin !== this.#url.origin) throw new TypeError(`${url.origin} must not get the token of this login`);
    return token.authorize(() => {
      const headers = new Headers(init.headers);
      headers.set("Authorization", `Bearer ${token.current()}`);
      return fetchFrom(url, { ...init, headers }, timeoutMs);
    });
  }

  #newConnection() {
    const { name = defaultName, mode = "all" } = this.#options;
    const Class = this.#options.WebSocket ?? (typeof WebSocket === "undefined" ? undefined : WebSocket);
    if (!Class)
      throw new TypeError("There is no WebSocket here. Use Node.js 22, or start it with --experimental-websocket.");
    return new Connection({
      url: this.#url,
      login: new Login(this.#url, this.#options),
      handlers: this.#handlers,
      refusals: this.#refusals,
      hello: { mode, client: { name } },
      newWebSocket: (url, protocols) => new Class(url, protocols) as WebSocket,
      onState: (state) => this.#reportState(state),
      report: (error) => this.#report(error),
    });
  }

  #current(): Connection {
    if (!this.#connection) throw new Failure("unauthorized", 401, "Call logIn first.", unauthenticated);
    return this.#connection;
  }

  #deadline = () => Date.now() + (this.#options.retryForMs ?? 120_000);

  #setFocus(connection: Connection, feed: Feed, channelId?: string | null) {
    if (this.#options.mode !== "focused") return;
    if (channelId) this.#focus.set(feed, channelId);
    else this.#focus.delete(feed);
    const channels = [...new Set(this.#focus.values())];
    if (channels.length > maxFocus) throw new RangeError(`A focused client can follow ${maxFocus} channels.`);
    connection.socket.focus(channels);
  }

  #reportState(state: ConnectionState) {
    for (const handler of this.#stateHandlers) {
      try {
        handler(state);
      } catch (error) {
        this.#report(error);
      }
    }
  }

  #report(error: unknown) {
    if (this.#options.onError) return this.#options.onError(error);
    queueMicrotask(() => {
      throw error;
    });
  }
}

function idOf({ channelId, directMessageGroupId }: Conversation): Conversation {
  if (!channelId && !directMessageGroupId)
    throw new TypeError("A conversation needs channelId or directMessageGroupId.");
  return channelId ? { channelId } : { directMessageGroupId };
}
