import { systemClock } from "../sdk/clock";
import { failureFrom, offline } from "../sdk/failure";
import { AccessToken } from "../sdk/token";
import { pendingWork } from "./pending-work";
import { withRetryKey } from "./retry-key";

// The access token exists only in memory. The refresh token is a cookie that scripts can't read.
const token = new AccessToken(systemClock, (timeout) =>
  pendingWork.track(withRetryKey((key) => fetchToken(key, timeout))),
);

export const { current: accessToken, set: setAccessToken, renew: renewAccessToken, ready: accessTokenReady } = token;
export const withAccessToken = token.authorize;
export const clearAccessToken = () => token.set("");

const checkIntervalMs = 10_000;

/** Renews the access token before it expires, or when the device wakes up, while a user is logged in. */
export function keepAccessTokenFresh() {
  systemClock.every(checkIntervalMs, token.renewIfDue);
  addEventListener("online", token.renewIfDue);
  document.addEventListener("visibilitychange", token.renewIfDue);
}

/** The server also renews the cookie that lets the browser load images. */
async function fetchToken(retryKey: string, signal: AbortSignal): Promise<string> {
  const response = await fetch("/api/auth/refresh", {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ retryKey }),
    signal,
  }).catch(() => undefined);
  if (response && !response.ok) {
    const failure = await failureFrom(response);
    throw failure.status === 401 && !failure.errorCode ? offline() : failure; // only the server can end a login, no proxy
  }
  const body = (await response?.json().catch(() => undefined)) as { accessToken?: string } | undefined;
  if (!body?.accessToken) throw offline(); // no answer, or that of a captive portal
  reloadFailedImages();
  return body.accessToken;
}

export function reloadFailedImages() {
  for (const image of document.images)
    if (image.complete && !image.naturalWidth && image.src.includes("/api/")) image.setAttribute("src", image.src);
}
