import { systemClock } from "./clock.js";
import { Failure, offline } from "./failure.js";
import { fetchFrom, replyOf } from "./http.js";
import { AccessToken } from "./token.js";
import type { Tokens } from "./types.js";
import { newUuid } from "./uuid.js";

/** What lets a program log in again without the password. Keep it as secret as one, and use it in one place only. */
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
  readonly token = new AccessToken(systemClock, (timeout) => this.#refresh(timeout));

  readonly #url: URL;
  readonly #options: LoginOptions;
  /** A bot has none. */
  #saved?: SavedLogin;
  #beginning?: Promise<void>;

  /** `options.saveLogin` must not fail. */
  constructor(url: URL, options: LoginOptions) {
    this.#url = url;
    this.#options = options;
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
    await this.adopt(await this.#post(route, credentials));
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
  async #refresh(timeout: AbortSignal): Promise<string> {
    if (!this.#saved) throw new Failure("unauthorized", 401, "The server refuses the token.", unauthenticated);
    const request = { refreshToken: this.#saved.refreshToken, retryKey: this.#saved.retryKey ?? newUuid() };
    await this.#save(request);
    const tokens = await this.#post("refresh", request, timeout).catch(async (failure: Failure) => {
      if (timeout.aborted) throw offline();
      if (failure.status !== 401) throw failure;
      if (!failure.errorCode) throw new Failure("offline", 0, failure.message); // only the server can end a login, no proxy
      await this.forget();
      throw failure;
    });
    await this.#keep(tokens);
    return tokens.accessToken;
  }

  #keep({ refreshToken }: Tokens) {
    if (!refreshToken) throw new Failure("unsupported", 501, "The server is too old. Ask its owner to upgrade it.");
    return this.#save({ refreshToken });
  }

  async #save(login: SavedLogin | undefined) {
    this.#saved = login;
    await this.#options.saveLogin?.(login);
  }

  async #post(route: string, body: object, signal?: AbortSignal): Promise<Tokens> {
    return replyOf(await this.#send(route, body, signal));
  }

  #send(route: string, body: object, signal?: AbortSignal) {
    const headers = new Headers({ "Content-Type": "application/json", "X-Client-Type": "app" });
    if (this.#options.name) headers.set("X-Device-Name", encodeURIComponent(this.#options.name));
    if (route === "logout") headers.set("Authorization", `Bearer ${this.token.current()}`);
    return fetchFrom(new URL(`/api/auth/${route}`, this.#url), {
      method: "POST",
      headers,
      body: JSON.stringify(body),
      signal,
    });
  }
}

export const unauthenticated = { errorCode: "UNAUTHENTICATED" } as const;
