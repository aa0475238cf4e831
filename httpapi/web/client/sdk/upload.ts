import { type Clock, systemClock } from "./clock.js";
import { Failure, failureFrom, offline } from "./failure.js";
import { maxPartSize, minPartSize } from "./limits.js";
import type { Memo, File as StoredFile, Upload } from "./types.js";

export interface TransferOptions {
  /** Called with the number of bytes sent so far. */
  progress?: (sent: number) => void;
  signal?: AbortSignal;
  clock?: Clock;
}

export interface TransferRequest extends TransferOptions {
  method: string;
  path: string;
  body: Blob | FormData | null;
  /** Whether the body's size ignores the connection's speed. Its end can then stay in buffers for long. */
  isLong?: boolean;
}

/** Sends a REST request with the access token. Without an answer, it fails with a Failure. */
export type Transfer = (request: TransferRequest) => Promise<Response>;

export interface UploadOptions extends TransferOptions, Partial<Memo> {
  /** "MESSAGE_ATTACHMENT", "USER_AVATAR" ... */
  resourceType: string;
  resourceId?: string;
  name?: string;
  /** The alt text. */
  description?: string;
  /**
   * A UUID that the caller keeps across retries, reloads and tabs. A call with the same key continues where the last
   * one stopped, or returns the finished file. Another name or description starts over.
   */
  key?: string;
  /** Called whenever the server has stored more of the file. */
  onPartStored?: () => void;
}

/** How long a part should take: a drop then loses little, and no proxy ends the request. */
const partMs = 5000;
const firstPartSize = 256 * 1024;
const maxGrowth = 4;
const finishPollMs = 1000;

/** Sends files to the server. The public functions are bound to the instance. */
export class Uploader {
  readonly #transfer: Transfer;
  /** Files whose last part has failed, perhaps because it was too large for the connection. */
  readonly #interrupted = new WeakSet<Blob>();

  constructor(transfer: Transfer) {
    this.#transfer = transfer;
  }

  /** Uploads a file. After a temporary failure, such as a drop or a stall, the caller can try again. */
  upload = async (file: File, options: UploadOptions): Promise<StoredFile> => {
    if (!options.key) return this.#uploadWhole(file, options);
    const path = `/api/uploads/${options.key}`;
    try {
      return await this.#uploadInParts(file, path, options);
    } catch (reason) {
      if (!(reason instanceof Failure) || reason.temporary) throw reason;
      // The upload has expired, or another tab has started over. The next attempt finds out where to continue.
      if (reason.errorCode === "UPLOAD_NOT_FOUND" || reason.errorCode === "UPLOAD_INCOMPLETE") throw offline();
      const { clock } = options;
      this.#transfer({ method: "DELETE", path, body: null, clock }).catch(() => undefined); // the parts also expire
      throw reason;
    }
  };

  /**
   * Sends a file from an offset to the upload or import at `path`, in parts that suit the connection's speed. `onAnswer`
   * returns how many bytes the server has, which another tab may have added to.
   */
  sendParts = async <Answer>(
    path: string,
    file: Blob,
    offset: number,
    onAnswer: (answer: Answer) => number,
    { progress, signal, clock = systemClock }: TransferOptions,
  ) => {
    // The server stores a single part only without its metadata, such as a location.
    const isHeic = file instanceof File && /\.hei[cf]$/i.test(file.name); // Windows knows no type for it
    const prefersSinglePart = (isHeic || /^(image|video)\//.test(file.type)) && file.size <= maxPartSize;
    let size = prefersSinglePart ? maxPartSize : firstPartSize;
    if (this.#interrupted.has(file)) size = minPartSize;
    let largest = maxPartSize;
    this.#interrupted.add(file);
    for (let start = offset; start < file.size;) {
      const body = await readPart(file, start, size);
      const began = clock.now();
      const isLong = body.size === file.size && body.size > firstPartSize;
      const options = { signal, clock, isLong, progress: (sent: number) => progress?.(start + sent) };
      try {
        start = onAnswer(await this.#send("PUT", `${path}/content?offset=${start}`, body, options));
      } catch (reason) {
        const isProxyLimit = reason instanceof Failure && reason.status === 413 && !reason.errorCode;
        if (!isProxyLimit || body.size <= minPartSize) throw reason;
        largest = Math.floor(body.size / 2);
      }
      const growth = Math.min(maxGrowth, partMs / (clock.now() - began));
      size = Math.max(minPartSize, Math.min(largest, Math.round(size * growth)));
    }
    this.#interrupted.delete(file);
  };

  async #uploadInParts(file: File, path: string, options: UploadOptions): Promise<StoredFile> {
    const { name = file.name, progress, onPartStored, signal, clock = systemClock } = options;
    const about = JSON.stringify({ filename: name, mimeType: file.type, size: file.size, ...fieldsOf(options) });
    const body = new Blob([about], { type: "application/json" });
    const known = await this.#send<Upload>("PUT", path, body, { signal, clock });
    progress?.(known.receivedBytes);
    if (known.file) return known.file;
    const onAnswer = ({ receivedBytes }: Upload) => {
      onPartStored?.();
      return receivedBytes;
    };
    await this.sendParts(path, file, known.receivedBytes, onAnswer, options);
    for (;;) {
      const state = await this.#send<Upload>("POST", `${path}/finish`, null, { signal, clock });
      if (state.file) return state.file;
      await new Promise<void>((resolve) => clock.after(finishPollMs, resolve));
    }
  }

  #uploadWhole(file: File, options: UploadOptions): Promise<StoredFile> {
    const body = new FormData();
    body.append("file", file, options.name ?? file.name);
    for (const [field, value] of Object.entries(fieldsOf(options))) body.append(field, value);
    const progress = (sent: number) => options.progress?.(Math.min(sent, file.size)); // the form is larger than the file
    return this.#send("POST", "/api/file-upload", body, { ...options, progress, isLong: true });
  }

  async #send<T>(method: string, path: string, body: TransferRequest["body"], options: Partial<TransferRequest>) {
    const response = await this.#transfer({ ...options, method, path, body });
    if (response.ok) return (await response.json().catch(() => Promise.reject(offline()))) as T; // a captive portal's
    const failure = await failureFrom(response);
    const wasCutOff = failure.errorCode === "REQUEST_ABORTED" || failure.status === 408 || failure.status === 499;
    throw wasCutOff ? offline() : failure;
  }
}

function fieldsOf({ resourceType, resourceId, description, durationMs, waveform }: UploadOptions) {
  const fields = Object.entries({ resourceType, resourceId, description, durationMs, waveform });
  return Object.fromEntries(fields.filter(([, value]) => value).map(([field, value]) => [field, String(value)]));
}

/** Copies a part into memory. Otherwise a file that has changed on the disk would look like a lost connection. */
async function readPart(file: Blob, start: number, size: number): Promise<Blob> {
  try {
    return new Blob([await file.slice(start, start + size).arrayBuffer()], { type: "application/octet-stream" });
  } catch {
    throw new Failure("unreadable", 400, "The file can't be read.");
  }
}
