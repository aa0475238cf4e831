import { Failure, failureFrom, offline } from "../sdk/failure";
import { refusalOf } from "../sdk/refusal";
import { accessToken, withAccessToken } from "./access";
import { pendingWork } from "./pending-work";
import { refusals } from "./refusal";

/**
 * Sends a request to the REST API. The client uses it only for what the websocket can't do, such as setting cookies.
 */
export const rest = <T>(method: string, path: string, body?: unknown) =>
  pendingWork.track(sendUntilAdmitted<T>(method, path, body));

/** How long a request may wait out refusals, in ms. A change that is much later than its click would be a surprise. */
function longestWait(method: string, path: string): number {
  if (path === "/api/auth/logout") return 0; // a late one could end the next login
  return method === "GET" || !accessToken() ? 180_000 : 10_000;
}

/** Changes when the user logs in or out, or leaves a visitor's page. */
const situation = () => (accessToken() ? "logged in" : location.pathname);

/** Waits, and returns whether a change is still wanted. A late login would replace one that a user has typed since. */
function isWantedAfter(ms: number): Promise<boolean> {
  const before = situation();
  const waiting = new AbortController();
  return new Promise<boolean>((resolve) => {
    if (!accessToken()) addEventListener("input", () => resolve(false), { signal: waiting.signal });
    setTimeout(() => resolve(situation() === before), ms);
  }).finally(() => waiting.abort());
}

async function sendUntilAdmitted<T>(method: string, path: string, body: unknown): Promise<T> {
  for (let msLeft = longestWait(method, path); ;) {
    try {
      return await send<T>(method, path, body);
    } catch (reason) {
      const failure = reason as Failure;
      const mayHaveEffect = method !== "GET" && !failure.errorCode; // the answer is a proxy's
      if (!refusalOf(failure) || mayHaveEffect || failure.retryAfterMs > msLeft) throw failure;
      const ms = refusals.waitAfter(failure);
      msLeft -= ms;
      if (method === "GET") await new Promise((resolve) => setTimeout(resolve, ms));
      else if (!(await isWantedAfter(ms))) throw failure;
    }
  }
}

/** Here, status 401 is about a password or code, which must not count as two failed attempts. */
const loginPath = /^\/api\/auth\/(login|second-factor|passkey|sso)/;

/** A stalled connection can take a quarter of an hour to fail. Other changes than logins may need long to finish. */
const timeoutMs = 30_000;
const hasTimeout = (method: string, path: string) => method === "GET" || path.startsWith("/api/auth/");

async function send<T>(method: string, path: string, body: unknown): Promise<T> {
  const timeout = new AbortController();
  const timer = hasTimeout(method, path) ? setTimeout(() => timeout.abort(), timeoutMs) : undefined;
  const request = () => attempt(method, path, body, timeout.signal);
  try {
    const response = await (loginPath.test(path) ? request() : withAccessToken(request));
    if (!response.ok) throw await failureFrom(response);
    const text = await response.text();
    return (text ? JSON.parse(text) : undefined) as T;
  } catch (reason) {
    throw reason instanceof Failure ? reason : offline(); // no answer, half of one, or that of a captive portal
  } finally {
    clearTimeout(timer);
  }
}

function attempt(method: string, path: string, body: unknown, signal: AbortSignal): Promise<Response> {
  const headers: Record<string, string> = {};
  if (accessToken()) headers.Authorization = `Bearer ${accessToken()}`;
  if (body !== undefined) headers["Content-Type"] = "application/json";
  return fetch(path, { method, headers, signal, body: JSON.stringify(body) });
}
