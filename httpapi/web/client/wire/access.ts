import { failureFrom, offline } from "./failure";
import { pendingWork } from "./pending-work";

// The access token exists only in memory. The refresh token is a cookie that scripts can't read.
let token = "";
let renewal: Promise<string> | undefined;

export const accessToken = () => token;

export function clearAccessToken() {
  token = "";
}

export function setAccessToken(newToken: string) {
  token = newToken;
}

/**
 * Gets a new access token for the refresh token. The server renews the cookies as well, which also allow the browser to
 * load pictures. Fails with status 401 when nobody is logged in.
 */
export function renewAccessToken(): Promise<string> {
  renewal ??= pendingWork.track(renew()).finally(() => {
    renewal = undefined;
  });
  return renewal;
}

/** Resolves when no renewal of the token is in progress. */
export const accessTokenReady = (): Promise<unknown> => renewal ?? Promise.resolve();

/** The access token and the cookies for loading pictures expire after one hour. */
const renewIntervalMs = 45 * 60_000;

/** Renews the access token before it expires, while a user is logged in. */
export function keepAccessTokenFresh() {
  setInterval(() => {
    if (token) renewAccessToken().catch(() => undefined); // the next request renews it
  }, renewIntervalMs);
}

async function renew(): Promise<string> {
  const response = await fetch("/api/auth/refresh", { method: "POST" }).catch(() => undefined);
  if (!response) throw offline();
  if (!response.ok) throw await failureFrom(response);
  token = ((await response.json()) as { accessToken: string }).accessToken;
  return token;
}
