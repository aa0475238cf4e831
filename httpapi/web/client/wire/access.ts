import { systemClock } from "./clock";
import { failureFrom, offline } from "./failure";
import { pendingWork } from "./pending-work";
import { withRetryKey } from "./retry-key";
import { AccessToken } from "./token";

// The access token exists only in memory. The refresh token is a cookie that scripts can't read.
const token = new AccessToken(systemClock, (timeout) =>
  pendingWork.track(withRetryKey((key) => fetchToken(key, timeout))),
);

export const { current: accessToken, set: setAccessToken, renew: renewAccessToken, ready: accessTokenReady } = token;
export const clearAccessToken = () => token.set("");

const checkIntervalMs = 10_000;

/** A failure needs no report: the token may still be valid, and it stays due. */
const tryRenewing = () => token.renew().catch(() => undefined);

/** Renews the access token before it expires, or when the device wakes up, while a user is logged in. */
export function keepAccessTokenFresh() {
  const check = () => token.isDue() && tryRenewing();
  systemClock.every(checkIntervalMs, check);
  addEventListener("online", check);
  document.addEventListener("visibilitychange", check);
}

/** Sends a request, and again with a new token if the server refuses the current one. */
export async function withAccessToken(send: () => Promise<Response>): Promise<Response> {
  if (token.isDue()) await tryRenewing(); // a large upload that is refused can look like a broken connection
  const sentToken = token.current();
  const response = await send();
  if (response.status !== 401 || token.isLoggedOut()) return response;
  if (token.current() === sentToken) await token.renew();
  return send();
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
