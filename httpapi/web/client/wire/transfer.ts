import { type Cancel, systemClock } from "../sdk/clock";
import { Failure, offline } from "../sdk/failure";
import { type Transfer, type TransferRequest, Uploader } from "../sdk/upload";
import { accessToken, withAccessToken } from "./access";

/** How long nothing may move. Neither a stalled connection nor a device that slept reports an error. */
const stallMs = 20_000;
const longAnswerMs = 120_000;

/**
 * Sends a REST request by XMLHttpRequest, because fetch does not report the progress. If it stalls, it fails like a
 * lost connection.
 */
export const transfer: Transfer = (request) => withAccessToken(() => attempt(request));

export const { upload, sendParts } = new Uploader(transfer);

function attempt({ method, path, body, ...options }: TransferRequest): Promise<Response> {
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
  return new Response(response || null, {
    status,
    statusText,
    headers: retryAfter ? { "Retry-After": retryAfter } : {},
  });
}
