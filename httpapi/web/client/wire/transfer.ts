import { accessToken, withAccessToken } from "./access";
import { type Cancel, type Clock, systemClock } from "./clock";
import { Failure, failureFrom, offline } from "./failure";

export interface TransferOptions {
  /** Called with the number of bytes sent so far. */
  progress?: (sent: number) => void;
  signal?: AbortSignal;
  clock?: Clock;
}

interface RequestOptions extends TransferOptions {
  /** Whether the body's size ignores the connection's speed. Its end can then stay in buffers for long. */
  isLong?: boolean;
}

type Body = Blob | FormData | null;

/** How long nothing may move. Neither a stalled connection nor a device that slept reports an error. */
const stallMs = 20_000;
const longAnswerMs = 120_000;

/**
 * Sends a REST request by XMLHttpRequest, because fetch does not report the progress. If it stalls, it fails like a
 * lost connection.
 */
export async function transfer<T>(method: string, path: string, body: Body, options: RequestOptions): Promise<T> {
  const response = await withAccessToken(() => attempt(method, path, body, options));
  if (response.ok) return response.json().catch(() => Promise.reject(offline())); // the answer of a captive portal
  const failure = await failureFrom(response);
  const wasCutOff = failure.errorCode === "REQUEST_ABORTED" || failure.status === 408 || failure.status === 499;
  throw wasCutOff ? offline() : failure;
}

function attempt(method: string, path: string, body: Body, options: RequestOptions): Promise<Response> {
  const { progress, signal, isLong, clock = systemClock } = options;
  const stopped = () => new Failure("aborted", 0, "The upload was stopped.");
  if (signal?.aborted) return Promise.reject(stopped()); // while the token was renewed
  const request = new XMLHttpRequest();
  const abort = () => request.abort();
  let cancelTimeout: Cancel = clock.after(stallMs, abort);
  signal?.addEventListener("abort", abort);
  return new Promise<void>((resolve, reject) => {
    request.open(method, path);
    request.setRequestHeader("Authorization", `Bearer ${accessToken()}`);
    request.upload.onprogress = ({ loaded, total }) => {
      cancelTimeout();
      cancelTimeout = clock.after(isLong && loaded === total ? longAnswerMs : stallMs, abort);
      progress?.(loaded);
    };
    request.onload = () => resolve();
    request.onerror = request.onabort = () => reject(signal?.aborted ? stopped() : offline());
    request.send(body);
  })
    .then(() => responseOf(request))
    .finally(() => {
      cancelTimeout();
      signal?.removeEventListener("abort", abort);
    });
}

function responseOf(request: XMLHttpRequest): Response {
  const { status, statusText, response } = request;
  const retryAfter = request.getResponseHeader("Retry-After");
  return new Response(response, { status, statusText, headers: retryAfter ? { "Retry-After": retryAfter } : {} });
}
