import { accessToken, renewAccessToken } from "./access";
import { failureFrom, offline } from "./failure";
import { pendingWork } from "./pending-work";

/**
 * Sends a request to the REST API. The client uses it only for what the websocket can't do, such as setting cookies.
 */
export const rest = <T>(method: string, path: string, body?: unknown) => pendingWork.track(send<T>(method, path, body));

async function send<T>(method: string, path: string, body: unknown): Promise<T> {
  let response = await attempt(method, path, body);
  if (response.status === 401 && accessToken() && !path.startsWith("/api/auth/")) {
    await renewAccessToken();
    response = await attempt(method, path, body);
  }
  if (!response.ok) throw await failureFrom(response);
  const text = await response.text();
  return (text ? JSON.parse(text) : undefined) as T;
}

function attempt(method: string, path: string, body: unknown): Promise<Response> {
  const headers: Record<string, string> = {};
  if (accessToken()) headers.Authorization = `Bearer ${accessToken()}`;
  const form = body instanceof FormData;
  if (body !== undefined && !form) headers["Content-Type"] = "application/json";
  return fetch(path, { method, headers, body: form ? body : JSON.stringify(body) }).catch(() => {
    throw offline();
  });
}
