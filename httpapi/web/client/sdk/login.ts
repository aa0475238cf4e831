import { Failure, offline } from "./failure.js";
import { fetchFrom, replyOf } from "./http.js";
import { renewedFrom } from "./renewal.js";
import type { AccessToken } from "./token.js";
import type { Tokens } from "./types.js";
import { newUuid } from "./uuid.js";

/** What lets a program log in again without the password. Keep it as secret as one. Tabs may share it, but processes may not. */
export interface SavedLogin {
  refreshToken: string;
  retryKey?: string;
}

export type Credentials =
  | { username: string; password: string }
  | { botToken: string }
  | SavedLogin
  /** After SECOND_FACTOR_REQUIRED, whose `details.secondStep` has the ticket. */
  | { ticket: string; code: string }
  /** From a login through the browser. */
  | { code: string; codeVerifier: string };

export interface LoginOptions {
  /** Names this login in the user's list of devices, and on the page of a login through the browser. */
  name?: string;
  /** Stores the login whenever it changes, so that `logIn` can continue it. It's undefined when the login has ended. */
  saveLogin?: (login: SavedLogin | undefined) => unknown;
}

/** The tokens of one login, without cookies. */
export class Login {
  readonly token: AccessToken;

  readonly #url: URL;
  readonly #headers: Record<string, string> = { "X-Client-Type": "app" };
  /** The tabs that have loaded the same login pass each new refresh token on to each other. */
  #tabs?: BroadcastChannel & { unref?(): void };
  readonly #options: LoginOptions;
  /** A bot has none. */
  #saved?: SavedLogin;
  #beginning?: Promise<void>;

  /** `options.saveLogin` must not fail. */
  constructor(url: URL, options: LoginOptions) {
    this.#url = url;
    this.#options = options;
    if (options.name) this.#headers["X-Device-Name"] = encodeURIComponent(options.name);
    this.token = renewedFrom({
      origin: url.origin,
      init: { headers: this.#headers },
      exchange: (refresh, timeout) => inTurn(url.origin, timeout, () => this.#exchange(refresh)),
    });
    if (!options.saveLogin || typeof BroadcastChannel === "undefined") return;
    this.#tabs = new BroadcastChannel(`rookery-login ${url.origin}`);
    this.#tabs.unref?.(); // or Node.js would never exit
    this.#tabs.onmessage = ({ data }) => this.#follow(data);
  }

  #follow({ from, to }: { from: string; to: SavedLogin }) {
    if (from !== this.#saved?.refreshToken) return;
    this.#saved = to;
    if (to.refreshToken !== from) void this.#options.saveLogin?.(to); // this tab may have a storage of its own
  }

  /** The other tabs still get the result of a renewal that is under way. */
  async stopFollowingTabs() {
    await this.token.ready().catch(() => undefined); // its callers get the failure
    this.#tabs?.close();
    this.#tabs = undefined;
  }

  begin(credentials: Credentials) {
    this.#beginning = this.#begin(credentials);
    return this.#beginning;
  }

  async #begin(credentials: Credentials) {
    if ("botToken" in credentials) return this.token.set(credentials.botToken.trim(), "never expires");
    if ("refreshToken" in credentials) {
      this.#saved = credentials;
      return this.token.renew();
    }
    const route = "ticket" in credentials ? "second-factor" : "codeVerifier" in credentials ? "desktop/token" : "login";
    await this.adopt(await replyOf(await this.#send(route, credentials)));
  }

  /** Continues with the tokens of a new login. */
  async adopt(tokens: Tokens) {
    this.token.set(tokens.accessToken); // at once, because the server may be closing the old login's socket
    await this.#keep(tokens);
  }

  /** Ends the login on the server. A bot's token stays valid. */
  async end() {
    await this.#beginning?.catch(() => undefined);
    if (!this.#saved) return;
    try {
      await replyOf(await this.token.authorize(() => this.#send("logout", {})));
    } catch (failure) {
      if ((failure as Failure).status !== 401) throw failure; // otherwise it had ended already
    } finally {
      await this.#options.saveLogin?.(undefined);
    }
    this.#saved = undefined;
  }

  async forget() {
    if (this.#saved) await this.#save(undefined);
  }

  /** The key is saved first. If the answer is lost, even in a crash, the retry then doesn't look like a stolen token. */
  async #exchange(refresh: (body: SavedLogin) => Promise<Tokens>): Promise<Tokens> {
    if (!this.#saved) throw new Failure("unauthorized", 401, "The server refuses the token.", unauthenticated);
    const request = { refreshToken: this.#saved.refreshToken, retryKey: this.#saved.retryKey ?? newUuid() };
    await this.#save(request);
    try {
      const tokens = await refresh(request);
      await this.#keep(tokens);
      return tokens;
    } catch (failure) {
      if ((failure as Failure).status !== 401) throw failure;
      // Another tab may have changed the password meanwhile, and passed the new login on.
      if (this.#saved && this.#saved.refreshToken !== request.refreshToken) return this.#exchange(refresh);
      await this.forget();
      throw failure;
    }
  }

  #keep({ refreshToken }: Tokens) {
    if (!refreshToken) throw new Failure("invalid", 400, "The answer has no refresh token.");
    return this.#save({ refreshToken });
  }

  async #save(login: SavedLogin | undefined) {
    if (this.#saved && login) this.#tabs?.postMessage({ from: this.#saved.refreshToken, to: login });
    this.#saved = login;
    await this.#options.saveLogin?.(login);
  }

  #send(route: string, body: object) {
    const headers = new Headers({ "Content-Type": "application/json", ...this.#headers });
    if (route === "logout") headers.set("Authorization", `Bearer ${this.token.current()}`);
    return fetchFrom(new URL(`/api/auth/${route}`, this.#url), { method: "POST", headers, body: JSON.stringify(body) });
  }
}

type Locks = { request<T>(name: string, options: { signal: AbortSignal }, run: () => Promise<T>): Promise<T> };

/** Lets one tab renew at a time. Only pages on HTTPS and localhost have locks. */
async function inTurn<T>(origin: string, signal: AbortSignal, renew: () => Promise<T>): Promise<T> {
  const locks = (globalThis as { navigator?: { locks?: Locks } }).navigator?.locks;
  if (!locks) return renew();
  let hasBegun = false;
  const begin = () => {
    hasBegun = true;
    return renew();
  };
  return locks.request(`rookery-login ${origin}`, { signal }, begin).catch((reason: unknown) => {
    if (hasBegun) throw reason;
    return signal.aborted ? Promise.reject(offline()) : renew(); // a page without storage gets no locks
  });
}

export const unauthenticated = { errorCode: "UNAUTHENTICATED" } as const;
