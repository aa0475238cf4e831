import { AccountFeed, type AccountFeedOptions, type AccountPosition } from "./account-feed.js";
import { askInBrowser, type OpenBrowser } from "./browser-login.js";
import { failAt } from "./call-site.js";
import { type Cancel, systemClock } from "./clock.js";
import { Connection } from "./connection.js";
import { Failure, failureFrom } from "./failure.js";
import { type Conversation, Feed, type FeedMessage, type FeedOptions } from "./feed.js";
import type { Frame } from "./frame.js";
import { EventHandlers } from "./handlers.js";
import { fetchFrom, longTimeoutMs, replyOf } from "./http.js";
import { maxFocus } from "./limits.js";
import { type Credentials, Login, type LoginOptions, type SavedLogin, unauthenticated } from "./login.js";
import { idempotent, nonceFields, reads } from "./operations.js";
import { type PagedOperation, pagesOf } from "./paging.js";
import { Refusals } from "./refusal.js";
import { retry, waitFor } from "./retry.js";
import type { ConnectionState } from "./socket.js";
import type {
  CreateDirect,
  Events,
  Operations,
  PublicUser,
  SendMessage,
  Sent,
  File as StoredFile,
  Tokens,
} from "./types.js";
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
  /**
   * Gets what a handler or `saveLogin` throws, and the end of the login if no request, loop or `onState` learns of it.
   * Without it, that's an uncaught exception.
   */
  onError?: (error: unknown) => void;
}

/** A request can be left out if all its fields can. */
type Request<K extends keyof Operations> =
  Record<string, never> extends Operations[K]["in"] ? [request?: Operations[K]["in"]] : [request: Operations[K]["in"]];

const endsLogin: (keyof Operations)[] = ["session.logout", "account.delete", "account.erase"];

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
    if (!options.WebSocket && typeof WebSocket === "undefined")
      throw new TypeError("There is no WebSocket here. Use Node.js 22, or start it with --experimental-websocket.");
    this.#options = options;
    this.#url = new URL(options.url);
  }

  get state(): ConnectionState {
    return this.#connection?.state ?? "closed";
  }

  /** Calls the handler for each event with this name, in the order of the events. Returns a function that removes it. */
  on<K extends keyof Events>(name: K, handler: (payload: Events[K], frame: Frame) => unknown): Cancel {
    return this.#handlers.on(name, this.#guarded(handler));
  }

  /** Calls the handler when events may have been lost, and for a new session. Fetch again whatever you keep. */
  onResync(handler: () => unknown): Cancel {
    const cancels = [
      this.#handlers.onResync(this.#guarded(handler)),
      this.on("gap", ({ others }) => others || handler()),
    ];
    return () => {
      for (const cancel of cancels) cancel();
    };
  }

  /** Calls the handler when `state` changes. */
  onState(handler: (state: ConnectionState) => unknown): Cancel {
    const guarded = this.#guarded(handler);
    this.#stateHandlers.add(guarded);
    return () => this.#stateHandlers.delete(guarded);
  }

  /** Logs in and connects. An earlier connection closes, and its requests and `messages` fail with the code "replaced". */
  async logIn(credentials: Credentials): Promise<PublicUser> {
    if (!credentials || ("botToken" in credentials && !credentials.botToken))
      throw new Failure("unauthorized", 401, "There is no login or token.", unauthenticated);
    const fail = failAt("logIn");
    this.#connection?.close(new Failure("replaced", 400, "The client has logged in again."));
    const connection = this.#newConnection();
    this.#connection = connection;
    try {
      return await connection.run(undefined, async (signal) => {
        const beginning = connection.login.begin(credentials); // not aborted, because its answer has the only valid token
        await waitFor((done) => void beginning.then(done, done), signal);
        await beginning;
        const user = await replyOf<PublicUser>(await this.#fetch(connection, "/api/users/profile", { signal }));
        this.#userId = user.id;
        connection.open();
        await connection.whenOnline(Date.now() + connectTimeoutMs, signal);
        if (connection.state === "online") return user;
        throw new Failure("offline", 0, `Can't open a WebSocket to ${this.#url.origin}. Does its proxy allow them?`);
      });
    } catch (failure) {
      connection.close();
      return fail(failure);
    }
  }

  /**
   * Logs in through the user's browser, where single sign-on and passkeys work too. `redirectUri` is a loopback address
   * or has the app's own URL scheme. If the user cancels, it fails with the code "canceled", and if another server
   * has answered, with "invalid".
   */
  async logInThroughBrowser(redirectUri: string, open: OpenBrowser): Promise<PublicUser> {
    return this.logIn(await askInBrowser(this.#url, this.#options.name ?? defaultName, redirectUri, open));
  }

  /** Closes the connection, and ends the login. If it fails, the login is no longer saved, and you can call it again. */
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
   * repeats what is safe to repeat. Any other request then fails with the code "offline", and may have had its effect.
   */
  async call<K extends keyof Operations>(op: K, ...[request]: Request<K>): Promise<Operations[K]["out"]> {
    return this.#call(this.#current(), op, request ?? {});
  }

  /**
   * Sends a message, exactly once. Its text can contain Markdown, and follows any `spans`. With a `parentMessageId`, which
   * the replies in a thread have, it goes to that thread.
   */
  send(
    where: Conversation & { parentMessageId?: string | null },
    content: string | (Partial<SendMessage> & { text?: string }),
  ): Promise<Sent> {
    const { text, spans = [], attachments = [], ...fields } = typeof content === "string" ? { text: content } : content;
    const all = text || spans.length === 0 ? [...spans, { type: "PLAINTEXT" as const, text: text ?? "" }] : spans;
    const request = { spans: all, attachments, ...fields };
    const { parentMessageId } = where;
    return parentMessageId
      ? this.call("thread.reply", { parentMessageId, ...request })
      : this.call("message.send", { ...idOf(where), ...request });
  }

  /**
   * The new messages of a channel or DM, each once and in order, also those that were sent during an outage. It leaves out
   * replies in threads, and throws if the user loses access or the login ends.
   */
  messages(where: Conversation, options: FeedOptions = {}): AsyncGenerator<FeedMessage, void> {
    const connection = this.#current();
    const range = (request: object) => this.#call(connection, "message.range", request, Infinity, options.signal);
    const feed = new Feed({ handlers: this.#handlers, userId: this.#userId, range }, idOf(where));
    const setFocus = (isReading: boolean) => this.#setFocus(connection, feed, isReading ? where.channelId : undefined);
    return this.#loop(connection, feed, feed.begin(options), options.signal, setFocus);
  }

  /**
   * Like `messages`, for all channels and DMs that the account may read, and with the replies in threads. Each conversation
   * keeps its order. Store `position()` after a message, to continue there in the next run. It needs Rookery 1.2.
   */
  allMessages(options: AccountFeedOptions = {}): AsyncGenerator<FeedMessage, void> & { position(): AccountPosition } {
    if (this.#options.mode === "focused") throw new TypeError('allMessages needs the mode "all".');
    const connection = this.#current();
    const feed = new AccountFeed({
      handlers: this.#handlers,
      userId: this.#userId,
      range: (request) =>
        this.#call(connection, "message.range", { ...request, replies: true }, Infinity, options.signal),
      latest: () => this.#call(connection, "message.latest", {}, Infinity, options.signal),
    });
    return Object.assign(this.#loop(connection, feed, feed.begin(options.after), options.signal), {
      position: feed.position,
    });
  }

  /** A feed begins now, and not when the loop asks for the first message. */
  #loop(
    connection: Connection,
    feed: Feed | AccountFeed,
    beginning: Promise<void>,
    callers?: AbortSignal,
    onReading?: (isReading: boolean) => void,
  ): AsyncGenerator<FeedMessage, void> {
    const fail = failAt("messages");
    beginning.catch(() => undefined);
    return (async function* () {
      const task = connection.beginTask(callers);
      try {
        await beginning;
        onReading?.(true);
        yield* feed.read(task.signal);
      } catch (failure) {
        if (!callers?.aborted && (failure as Failure).code !== "closed") fail(failure);
      } finally {
        task.end();
        onReading?.(false);
      }
    })();
  }

  /** Requests the pages of a list, one for each turn of the loop. The last one may be empty. */
  pages<K extends PagedOperation>(op: K, ...[request]: Request<K>): AsyncGenerator<Operations[K]["out"], void> {
    return pagesOf(op, (request ?? {}) as Operations[K]["in"], (page) => this.#call(this.#current(), op, page));
  }

  /** Uploads a file in parts, and continues after a lost connection. Put its `id` into a message's `attachments`. */
  async upload(file: File, options: Partial<Omit<UploadOptions, "clock">> = {}): Promise<StoredFile> {
    const connection = this.#current();
    const { resourceType = "MESSAGE_ATTACHMENT", key = newUuid() } = options;
    let deadline: number | undefined; // counts from the first failure, because noticing a stall takes long
    const onPartStored = () => {
      deadline = undefined;
      options.onPartStored?.();
    };
    const uploading = connection.run(options.signal, (signal) => {
      const { upload } = new Uploader(async ({ path, method, body, isLong, progress }) => {
        const response = await this.#fetch(
          connection,
          path,
          { method, body, signal },
          isLong ? longTimeoutMs : undefined,
        );
        if (response.ok && body instanceof Blob) progress?.(body.size);
        return response;
      });
      const attempt = () => upload(file, { ...options, resourceType, key, onPartStored });
      return retry(attempt, this.#refusals, { isSafe: true, deadline: () => (deadline ??= this.#deadline()), signal });
    });
    return uploading.catch(failAt("file.upload"));
  }

  /** Sends a REST request with the login, such as a download from `/api/file/ID`. It throws if the server refuses it. */
  async fetch(path: string, init: RequestInit = {}): Promise<Response> {
    const connection = this.#current();
    const isSafe = (init.method ?? "GET").toUpperCase() === "GET";
    const deadline = this.#deadline();
    const fetching = connection.run(init.signal, (signal) => {
      const attempt = async () => {
        const response = await this.#fetch(connection, path, { ...init, signal }, isSafe ? undefined : longTimeoutMs);
        if (response.status >= 400) throw await failureFrom(response);
        return response;
      };
      return retry(attempt, this.#refusals, { isSafe, deadline: () => deadline, signal });
    });
    return fetching.catch(failAt(`${init.method ?? "GET"} ${path.split("?")[0]}`));
  }

  async #call<K extends keyof Operations>(
    connection: Connection,
    op: K,
    request: object,
    deadline = this.#deadline(),
    callers?: AbortSignal,
  ): Promise<Operations[K]["out"]> {
    const { idle } = request as { idle?: boolean };
    const onAcknowledged = op === "presence.online" ? connection.keepPresence(idle === true) : undefined;
    const fields = nonceFields[op] ?? [];
    const { nonce, clientNonce } = request as SendMessage;
    const first = fields[0] && !nonce && !clientNonce ? { ...request, [fields[0]]: newUuid() } : request;
    const isSafe = reads.has(op) || idempotent.has(op) || fields.length > 0 || (op === "dm.create" && isPair(request));
    connection.isEndExpected ||= endsLogin.includes(op);
    const calling = connection.run(callers, (signal) => {
      const attempt = async (isRetry: boolean) => {
        const isDelayed = fields.includes("delayed") && (isRetry || connection.state !== "online");
        await connection.whenOnline(deadline, signal);
        return connection.socket.command(op, (isDelayed ? { ...first, delayed: true } : first) as Operations[K]["in"]);
      };
      return retry(attempt, this.#refusals, { isSafe, deadline: () => deadline, signal });
    });
    const reply = await calling.catch(failAt(op));
    onAcknowledged?.();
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
    const saveLogin = this.#guarded(
      (saved?: SavedLogin) => this.#connection?.login === login && this.#options.saveLogin?.(saved),
    );
    const login: Login = new Login(this.#url, {
      name: this.#options.name,
      saveLogin: this.#options.saveLogin && saveLogin,
    });
    return new Connection({
      url: this.#url,
      login,
      handlers: this.#handlers,
      refusals: this.#refusals,
      hello: { mode, client: { name } },
      newWebSocket: (url, protocols) => new (this.#options.WebSocket ?? WebSocket)(url, protocols) as WebSocket,
      onState: (state) => {
        for (const handler of this.#stateHandlers) handler(state);
      },
      onUnnoticedEnd: (failure) => this.#stateHandlers.size > 0 || this.#report(failure),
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

  /** Reports what a function of the program throws, also if it's asynchronous. */
  #guarded<Values extends unknown[]>(handler: (...values: Values) => unknown) {
    return async (...values: Values) => {
      try {
        await handler(...values);
      } catch (error) {
        this.#report(error);
      }
    };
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

/** Two users have only one DM, but each request for a group makes another. */
const isPair = ({ userIds, isGroup }: Partial<CreateDirect>) => userIds?.length === 1 && !isGroup;
