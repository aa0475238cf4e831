import { systemClock } from "./clock";
import { Failure, offline } from "./failure";
import { rest } from "./rest";
import { type TransferOptions, transfer } from "./transfer";
import type { Memo, File as StoredFile, Upload } from "./types";
import { sendParts } from "./upload-part";

interface UploadOptions extends TransferOptions, Partial<Memo> {
  /** "MESSAGE_ATTACHMENT", "USER_AVATAR" ... */
  resourceType: string;
  resourceId?: string;
  name?: string;
  description?: string;
  /**
   * A UUID that the caller keeps across retries, reloads and tabs. A call with the same key continues where the last
   * one stopped, or returns the finished file. Another name or description starts over.
   */
  key?: string;
  /** Called whenever the server has stored more of the file. */
  onPartStored?: () => void;
}

const finishPollMs = 1000;

const pathOf = (key: string) => `/api/uploads/${key}`;

/** Uploads a file. After a temporary failure, such as a drop or a stall, the caller can try again. */
export async function upload(file: File, options: UploadOptions): Promise<StoredFile> {
  if (!options.key) return uploadWhole(file, options);
  try {
    return await uploadInParts(file, pathOf(options.key), options);
  } catch (reason) {
    if (!(reason instanceof Failure) || reason.temporary) throw reason;
    // The upload has expired, or another tab has started over. The next attempt finds out where to continue.
    if (reason.errorCode === "UPLOAD_NOT_FOUND" || reason.errorCode === "UPLOAD_INCOMPLETE") throw offline();
    rest("DELETE", pathOf(options.key)).catch(() => undefined); // the parts also expire
    throw reason;
  }
}

async function uploadInParts(file: File, path: string, options: UploadOptions): Promise<StoredFile> {
  const { name = file.name, progress, onPartStored, signal, clock = systemClock } = options;
  const about = JSON.stringify({ filename: name, mimeType: file.type, size: file.size, ...fieldsOf(options) });
  const known = await transfer<Upload>("PUT", path, new Blob([about], { type: "application/json" }), { signal, clock });
  progress?.(known.receivedBytes);
  if (known.file) return known.file;
  const onAnswer = ({ receivedBytes }: Upload) => {
    onPartStored?.();
    return receivedBytes;
  };
  await sendParts(path, file, known.receivedBytes, onAnswer, options);
  for (;;) {
    const state = await transfer<Upload>("POST", `${path}/finish`, null, { signal, clock });
    if (state.file) return state.file;
    await new Promise<void>((resolve) => clock.after(finishPollMs, resolve));
  }
}

function uploadWhole(file: File, options: UploadOptions): Promise<StoredFile> {
  const body = new FormData();
  body.append("file", file, options.name ?? file.name);
  for (const [field, value] of Object.entries(fieldsOf(options))) body.append(field, value);
  const progress = (sent: number) => options.progress?.(Math.min(sent, file.size)); // the form is larger than the file
  return transfer("POST", "/api/file-upload", body, { ...options, progress, isLong: true });
}

function fieldsOf({ resourceType, resourceId, description, durationMs, waveform }: UploadOptions) {
  const fields = Object.entries({ resourceType, resourceId, description, durationMs, waveform });
  return Object.fromEntries(fields.filter(([, value]) => value).map(([field, value]) => [field, String(value)]));
}
