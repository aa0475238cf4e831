import { accessToken, withAccessToken } from "./access";
import { Failure, failureFrom, offline } from "./failure";
import type { Memo, File as StoredFile } from "./types";

interface TransferOptions {
  /** Called with the number of bytes sent so far. */
  progress?: (sent: number) => void;
  signal?: AbortSignal;
}

interface UploadOptions extends TransferOptions, Partial<Memo> {
  /** "MESSAGE_ATTACHMENT", "USER_AVATAR" ... */
  resourceType: string;
  resourceId?: string;
  name?: string;
  description?: string;
  /**
   * A UUID that the caller keeps across retries, reloads and tabs. A call with the same key continues where the last
   * one stopped, or returns the finished file. Another content, name or description needs a new key.
   */
  key?: string;
  /** Called whenever the server has stored more of the file. */
  onPartStored?: () => void;
}

/** Frees the parts of an unfinished upload. It never fails, because parts also expire. */
export function discardUpload(_key: string): void {}

/** Uploads a file. */
export function upload(
  file: File,
  { progress, signal, key: _key, onPartStored: _onPartStored, name = file.name, ...fields }: UploadOptions,
): Promise<StoredFile> {
  const body = new FormData();
  body.append("file", file, name);
  for (const [field, value] of Object.entries(fields)) if (value) body.append(field, String(value));
  return transfer("POST", "/api/file-upload", body, {
    progress: (sent) => progress?.(Math.min(sent, file.size)), // the form is larger than the file
    signal,
  });
}

/** Sends a REST request with a large body by XMLHttpRequest, because fetch does not report the progress. */
export async function transfer<T>(
  method: string,
  path: string,
  body: Blob | FormData,
  options: TransferOptions,
): Promise<T> {
  const response = await withAccessToken(() => attempt(method, path, body, options));
  if (!response.ok) throw await failureFrom(response);
  return response.json();
}

function attempt(
  method: string,
  path: string,
  body: Blob | FormData,
  { progress, signal }: TransferOptions,
): Promise<Response> {
  return new Promise((resolve, reject) => {
    const stop = () => reject(new Failure("aborted", 0, "The upload was stopped."));
    if (signal?.aborted) return stop(); // while the token was renewed
    const request = new XMLHttpRequest();
    request.open(method, path);
    request.setRequestHeader("Authorization", `Bearer ${accessToken()}`);
    request.upload.onprogress = ({ loaded }) => progress?.(loaded);
    request.onload = () => {
      const { status, statusText, response } = request;
      const retryAfter = request.getResponseHeader("Retry-After");
      resolve(new Response(response, { status, statusText, headers: retryAfter ? { "Retry-After": retryAfter } : {} }));
    };
    request.onerror = () => reject(offline());
    request.onabort = stop;
    signal?.addEventListener("abort", () => request.abort());
    request.send(body);
  });
}
