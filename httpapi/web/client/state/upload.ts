import { signal } from "@preact/signals";
import { command, connectionState, read } from "../wire/connection";
import type { Failure, FailureFacts } from "../wire/failure";
import { maxAttachments } from "../wire/limits";
import type { Memo } from "../wire/types";
import { upload } from "../wire/upload";
import { deleteStoredFile, storedFile, storeFile } from "./file-store";
import { instance } from "./me";
import { canSend, onFinishedElsewhere } from "./storage-owner";
import { newUuid } from "./uuid";

/**
 * A file that the user sends. "next": it waits until others are uploaded; "waiting": the upload has failed and is
 * repeated later; "refused": the server does not accept it; "lost": the browser has not stored it over a reload.
 */
export interface Upload {
  id: string;
  /** The conversation in whose draft it is, or the nonce of the message that it belongs to. */
  place: string;
  name: string;
  type: string;
  size: number;
  /** Its alt text. */
  description?: string;
  /** Only for a voice message. */
  memo?: Memo;
  state: "next" | "sending" | "waiting" | "done" | "refused" | "lost";
  /** How many bytes are uploaded. */
  sent: number;
  /** When the upload began, in ms since 1970. */
  since: number;
  /** Its id on the server, once it is uploaded. */
  file?: string;
  reason?: Refusal;
}

/** Why a file was not uploaded. `limit` is the largest allowed size in bytes, for the codes "size" and "quota". */
export interface Refusal {
  code: "size" | "quota" | "broken" | "server";
  limit?: number;
  /** For the code "server". */
  failure?: FailureFacts;
}

const maxParallel = 2;
const maxAttempts = 4;

// Files survive a reload: localStorage has the list, and the browser's database their contents.
const storageKey = "uploads";
const saved = JSON.parse(localStorage.getItem(storageKey) ?? "[]") as Upload[];
export const uploads = signal<readonly Upload[]>(saved);

// By the ids of the uploads: the contents, the URLs under which the page shows them, what stops an upload, and how
// often it has failed.
const files = new Map<string, File>();
const previewUrls = new Map<string, string>();
const running = new Map<string, AbortController>();
const failures = new Map<string, number>();

/** Stores the list of uploads in localStorage. */
function save() {
  localStorage.setItem(storageKey, JSON.stringify(uploads.peek()));
}

export const uploadsOf = (place: string) => uploads.value.filter((entry) => entry.place === place);

/** The content of a file, if it is in memory. */
export const fileOf = (id: string) => files.get(id);

/** A URL by which the page can show the file before it is sent. */
export function previewUrl(id: string): string | undefined {
  const file = files.get(id);
  if (file && !previewUrls.has(id)) previewUrls.set(id, URL.createObjectURL(file));
  return previewUrls.get(id);
}

/** Begins to upload files for a draft. Returns how many files were left out because the message has too many. */
export function addFiles(place: string, chosen: File[], memo?: Memo): number {
  const freePlaces = maxAttachments - uploads.peek().filter((entry) => entry.place === place).length;
  const added = chosen.slice(0, Math.max(0, freePlaces)).map((file): Upload => {
    const id = newUuid();
    files.set(id, file);
    const { name, type, size } = file;
    const limit = limitOf(type);
    const refused = size > limit;
    if (!refused) storeFile(id, file).catch(() => undefined); // private windows have no database
    const reason: Refusal | undefined = refused ? { code: "size", limit } : undefined;
    return { id, place, name, type, size, memo, state: refused ? "refused" : "next", sent: 0, since: 0, reason };
  });
  uploads.value = [...uploads.value, ...added];
  save();
  startUploads();
  return chosen.length - added.length;
}

const mebibyte = 1024 * 1024;

/** The largest size of a file in bytes. The server checks it as well, but only after it has received the file. */
function limitOf(type: string): number {
  const limits: Record<string, number> = { video: 500, image: 25, audio: 50 };
  const limit = (limits[type.split("/")[0] ?? ""] ?? 100) * mebibyte;
  return Math.min(limit, instance.peek()?.maxFileSizeBytes ?? limit);
}

/** Moves files from a draft to the message that is sent, or back. */
export function moveFiles(from: string, to: string) {
  uploads.value = uploads.value.map((entry) => (entry.place === from ? { ...entry, place: to } : entry));
  save();
}

/** Removes a file, also from the server. */
export function removeFile(id: string) {
  undoUpload(id);
  forgetFile(id);
}

/** Uploads a file again with another name or alt text. A stored file never changes, so AutoMod can rely on it. */
export function describeFile(id: string, name: string, description: string) {
  const old = uploads.peek().find((entry) => entry.id === id);
  if (!old || (old.name === name && (old.description ?? "") === description)) return;
  undoUpload(id);
  change(id, { name, description });
  retryFiles([id]);
}

function undoUpload(id: string) {
  running.get(id)?.abort();
  const file = uploads.peek().find((entry) => entry.id === id)?.file;
  if (file) command("file.delete", { id: file }).catch(() => undefined); // the server deletes unused files after a day
}

/** Removes a file from this browser, after its message was sent. */
export function forgetFile(id: string) {
  uploads.value = uploads.value.filter((entry) => entry.id !== id);
  save();
  deleteStoredFile(id).catch(() => undefined); // it was not stored
  files.delete(id);
  failures.delete(id);
  const picture = previewUrls.get(id);
  previewUrls.delete(id);
  if (picture) setTimeout(() => URL.revokeObjectURL(picture), 10_000); // the page shows it until the message arrives
}

/** Uploads files again, also those that were uploaded before. */
export function retryFiles(ids: string[]) {
  for (const id of ids) {
    failures.delete(id);
    change(id, { state: "next", reason: undefined, file: undefined, sent: 0 });
  }
  save();
  startUploads();
}

function change(id: string, next: Partial<Upload>) {
  uploads.value = uploads.value.map((entry) => (entry.id === id ? { ...entry, ...next } : entry));
}

/** Starts the next uploads, as many as may run at the same time. */
function startUploads() {
  while (canSend.peek() && running.size < maxParallel) {
    const next = uploads.peek().find(({ id, state }) => state === "next" && !running.has(id));
    if (!next) return;
    const stop = new AbortController();
    running.set(next.id, stop);
    void uploadFile(next, stop.signal).finally(() => {
      running.delete(next.id);
      save();
      startUploads();
    });
  }
}

/** Uploads a file, if it fits into the user's storage quota. */
async function uploadFile({ id, name, description, size, memo }: Upload, stop: AbortSignal) {
  const file = files.get(id) ?? (await storedFile(id).catch(() => undefined));
  if (!file) return change(id, { state: "lost" });
  files.set(id, file);
  try {
    const { quotaBytes, usedBytes } = await read("storage.mine", {});
    if (stop.aborted) return;
    const left = Math.max(0, quotaBytes - usedBytes);
    if (size > left) return change(id, { state: "refused", reason: { code: "quota", limit: left } });
    change(id, { state: "sending", sent: 0, since: Date.now() });
    const progress = (sent: number) => change(id, { sent });
    const stored = await upload(file, {
      resourceType: "MESSAGE_ATTACHMENT",
      name,
      description,
      ...memo,
      progress,
      signal: stop,
    });
    if (!stop.aborted) change(id, { state: "done", file: stored.id, sent: size });
  } catch (reason) {
    if (!stop.aborted) handleFailure(id, reason as Failure);
  }
}

/** Repeats a failed upload later, unless the server has refused the file or it has failed too often. */
function handleFailure(id: string, reason: Failure) {
  const count = (failures.get(id) ?? 0) + 1;
  if (!reason.temporary || reason.errorCode === "DISK_FULL")
    return change(id, { state: "refused", reason: { code: "server", failure: reason.facts } });
  // Without a connection, an upload may fail any number of times.
  if (connectionState.peek() === "online") failures.set(id, count);
  if (count >= maxAttempts) return change(id, { state: "refused", reason: { code: "broken" } });
  change(id, { state: "waiting" });
  setTimeout(resume, Math.max(reason.retryAfterMs, 1000 * 2 ** count), id);
}

/** Lets a file that was waiting upload again. */
function resume(id: string) {
  if (connectionState.peek() !== "online") return; // all uploads resume when the client is online
  uploads.value = uploads.value.map((entry) =>
    entry.id === id && entry.state === "waiting" ? { ...entry, state: "next" } : entry,
  );
  startUploads();
}

canSend.subscribe((can) => {
  if (!can) return;
  for (const { id, state } of uploads.peek())
    if (state === "waiting" || (state === "sending" && !running.has(id))) change(id, { state: "next" });
  startUploads();
});

onFinishedElsewhere(
  storageKey,
  saved.map(({ id }) => id),
  (finished) => {
    uploads.value = uploads.peek().filter(({ id }) => running.has(id) || !finished.has(id));
  },
);

// After a reload, the contents come from the browser's database, so that the page can show pictures.
for (const { id } of saved)
  storedFile(id)
    .then((file) => {
      if (file) files.set(id, file);
      uploads.value = [...uploads.value]; // renders the list again
    })
    .catch(() => undefined); // they can still be sent, but the page does not show them
