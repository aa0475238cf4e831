import { systemClock } from "./clock.js";
import { Failure, offline } from "./failure.js";
import { reach, replyOf } from "./http.js";
import { AccessToken } from "./token.js";
import type { Tokens } from "./types.js";

/** Where a login keeps its refresh token. */
export interface RefreshTokenStore {
  /** Empty for the page's own server. */
  origin: string;
  /** What the request needs for a cookie, or to do without one. */
  init: { headers?: Record<string, string>; credentials?: "same-origin" };
  /** Calls `refresh` with the body of the request, and keeps the next refresh token. */
  exchange(refresh: (body: object) => Promise<Tokens>, timeout: AbortSignal): Promise<Tokens>;
}

/** Returns an access token that is renewed with a refresh token. */
export function renewedFrom({ origin, init, exchange }: RefreshTokenStore): AccessToken {
  async function refresh(body: object, signal: AbortSignal) {
    const headers = { "Content-Type": "application/json", ...init.headers };
    const request = { ...init, method: "POST", headers, body: JSON.stringify(body), signal };
    const tokens = await replyOf<Tokens>(await reach(`${origin}/api/auth/refresh`, request)).catch(
      (failure: Failure) => {
        const isFromProxy = failure.status === 401 && !failure.errorCode; // only the server can end a login
        throw isFromProxy ? new Failure("offline", 0, failure.message) : failure;
      },
    );
    if (!tokens?.accessToken) throw offline(); // the answer of a captive portal
    return tokens;
  }
  return new AccessToken(
    systemClock,
    async (timeout) => (await exchange((body) => refresh(body, timeout), timeout)).accessToken,
  );
}
