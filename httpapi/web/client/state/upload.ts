import { elapsed } from "../sdk/clock";
import type { Failure, FailureFacts } from "../sdk/failure";
import { maxAttachments } from "../sdk/limits";
import type { Memo } from "../sdk/types";
import { newUuid } from "../sdk/uuid";
import { text } from "../text";
import { read } from "../wire/connection";
import { refusals } from "../wire/refusal";
import { upload } from "../wire/transfer";
import { discardOnServer } from "./discarded-upload";
import { deleteStoredFile, storedFile, storeFile } from "./file-store";
import { instance } from "./me";
import { SharedList } from "./shared-list";
import { canSend, canSendNow } from "./storage-owner";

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
  /** When the upload would have begun at its current speed, in ms since 1970. */
  since: number;
  /** Lets any tab continue the upload where it has stopped. Missing until the first attempt. */
  key?: string;
  /** The tab that uploads it, and when that tab last worked on it, in ms since 1970. */
  lease?: { tab: string; at: number };
  /** Its id on the server, once it is uploaded. */
  file?: string;
  reason?: Refusal;
}

/** Why a file was not uploaded. `limit` is the largest allowed size in bytes, for the codes "size" and "quota". */
export interface Refusal {
  code: "size" | "quota" | "broken" | "server" | "location";
  limit?: number;
  /** For the code "location": the id of the stored photo, which waits until the user accepts that it may have a GPS position. */
  file?: string;
  /** For the code "server". */
  failure?: FailureFacts;
}

const maxParallel = 2;
/** How often an upload may fail in a row, without progress, although the chat stays connected. */
const maxAttempts = 6;
/** Another tab takes over an upload after this time without progress, in ms. */
const leaseMs = 40_000;
const progressInterval = 200;

const thisTab = newUuid();
const openedAt = Date.now();
let isLeaving = false;
const newLease = () => ({ tab: thisTab, at: Date.now() });

// Files survive a reload: localStorage has the list, and the browser's database their contents.
const list = new SharedList<Upload>("upload");
list.migrate("uploads", (entry) => [entry.id, entry]);
export const uploads = list.items;

// By the ids of the uploads: the contents, the URLs under which the page shows them, what stops an upload, and how
// often it has failed.
const files = new Map<string, File>();
const previewUrls = new Map<string, string>();
const running = new Map<string, AbortController>();
const failures = new Map<string, number>();

export const uploadsOf = (place: string) => uploads.value.filter((entry) => entry.place === place);

/** The same without a subscription, and with the changes of other tabs that this one hasn't shown yet. */
export const currentUploadsOf = (place: string) => list.read().filter((entry) => entry.place === place);

/** The content of a file, if it is in memory. */
export const fileOf = (id: string) => files.get(id);

/** A URL by which the page can show the file before it is sent, unless most browsers can't show its format. */
export function previewUrl(id: string): string | undefined {
  const file = files.get(id);
  if (/^image\/(hei[cf]|tiff|.*dng)/.test(file?.type ?? "")) return undefined;
  if (file && !previewUrls.has(id)) previewUrls.set(id, URL.createObjectURL(file));
  return previewUrls.get(id);
}

/** Begins to upload files for a draft. Returns how many files were left out because the message has too many. */
export function addFiles(place: string, chosen: File[], memo?: Memo): number {
  const freePlaces = maxAttachments - currentUploadsOf(place).length;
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
  for (const entry of added) list.add(entry.id, { ...entry, lease: newLease() });
  startUploads();
  return chosen.length - added.length;
}

const mebibyte = 1024 * 1024;

/** The largest size of a file in bytes. The server checks it as well. */
function limitOf(type: string): number {
  const limits: Record<string, number> = { video: 500, image: 25, audio: 50 };
  const limit = (limits[type.split("/")[0] ?? ""] ?? 100) * mebibyte;
  return Math.min(limit, instance.peek()?.maxFileSizeBytes ?? limit);
}

/** Moves files from a draft to the message that is sent, or back. */
export function moveFiles(from: string, to: string) {
  for (const { id } of currentUploadsOf(from)) list.update(id, { place: to });
}

/** Removes a file, also from the server. */
export function removeFile(id: string) {
  undoUpload(id);
  forgetFile(id);
}

/** Uploads a file again with another name or alt text. A stored file never changes, so AutoMod can rely on it. */
export function describeFile(id: string, name: string, description: string) {
  const old = list.get(id);
  if (!old || (old.name === name && (old.description ?? "") === description)) return;
  undoUpload(id);
  list.update(id, { name, description, key: undefined });
  retryFiles([id]);
}

function undoUpload(id: string) {
  running.get(id)?.abort();
  const { file, key, reason } = list.get(id) ?? {};
  discardOnServer({ file: file ?? reason?.file, key });
}

/** Says why a message with these files can't be sent yet, if one has failed. */
export function problemOf(files: readonly Upload[]): string | undefined {
  const failed = files.find(({ state }) => state === "refused" || state === "lost");
  return failed && (failed.reason?.code === "location" ? text.message.mayHaveLocation : text.message.fixFiles);
}

/** Lets a photo go out although it may have a GPS position. */
export function acceptLocation(id: string) {
  const file = list.get(id)?.reason?.file;
  if (file) list.update(id, { state: "done", file, reason: undefined });
}

/** Removes a file from this browser, after its message was sent. */
export function forgetFile(id: string) {
  list.remove(id);
  deleteStoredFile(id).catch(() => undefined); // it was not stored
}

/** Continues failed uploads, and repeats finished ones. */
export function retryFiles(ids: string[]) {
  for (const id of ids) {
    failures.delete(id);
    if (list.get(id)?.file) list.update(id, { file: undefined, key: undefined, sent: 0 });
    list.update(id, { state: "next", reason: undefined, lease: newLease() });
  }
  startUploads();
}

/** Whether this tab should upload a file now. */
function isDue({ id, state, lease }: Upload): boolean {
  if (running.has(id) || state === "done" || state === "refused") return false;
  if (state === "lost") return files.has(id); // another tab didn't find it
  if (lease?.tab === thisTab) return state !== "waiting";
  if (!lease || lease.at < openedAt) return true; // a phone ends a page without an event
  return Math.abs(Date.now() - lease.at) > leaseMs; // the clocks of tabs can differ a little
}

/** Starts the next uploads, as many as may run at the same time. */
function startUploads() {
  while (!isLeaving && canSendNow() && running.size < maxParallel) {
    const next = list.read().find(isDue);
    if (!next) return;
    list.update(next.id, { state: "sending", since: Date.now(), lease: newLease() });
    const stop = new AbortController();
    running.set(next.id, stop);
    void uploadFile(next, stop.signal).finally(() => {
      running.delete(next.id);
      startUploads();
    });
  }
}

async function contentOf(id: string): Promise<File | undefined> {
  const file = files.get(id) ?? (await storedFile(id).catch(() => undefined));
  if (file && list.get(id)) files.set(id, file);
  return file;
}

/** Uploads a file, if it fits into the user's storage quota. */
async function uploadFile({ id, name, description, size, memo, key }: Upload, stop: AbortSignal) {
  const change = (next: Partial<Upload>) => stop.aborted || list.update(id, { ...next, lease: newLease() });
  const file = await contentOf(id);
  if (!file) return change({ state: "lost" });
  try {
    if (!key) {
      const { quotaBytes, usedBytes } = await read("storage.mine", {});
      const left = Math.max(0, quotaBytes - usedBytes);
      if (size > left) return change({ state: "refused", reason: { code: "quota", limit: left } });
      key = newUuid();
      change({ key, sent: 0 });
    }
    const stored = await upload(file, {
      resourceType: "MESSAGE_ATTACHMENT",
      name,
      description,
      ...memo,
      key,
      progress: measureProgress(change),
      onPartStored: () => failures.delete(id),
      signal: stop,
    });
    if (stored.mayHaveLocation)
      return change({ state: "refused", reason: { code: "location", file: stored.id }, sent: size });
    return change({ state: "done", file: stored.id, sent: size });
  } catch (reason) {
    return stop.aborted || change(afterFailure(id, reason as Failure));
  }
}

/** The speed doesn't count the bytes of earlier attempts. */
function measureProgress(report: (progress: Pick<Upload, "sent" | "since">) => void) {
  let first: { sent: number; at: number } | undefined;
  let reportedAt = 0;
  return (sent: number) => {
    const now = Date.now();
    if (!first?.sent) first = { sent, at: now };
    if (elapsed(reportedAt) < progressInterval) return;
    reportedAt = now;
    report({ sent, since: sent > first.sent ? now - ((now - first.at) * sent) / (sent - first.sent) : now });
  };
}

/** Repeats a failed upload later, unless the server has refused the file or it has failed too often. */
function afterFailure(id: string, reason: Failure): Partial<Upload> {
  const count = (failures.get(id) ?? 0) + 1;
  if (reason.code === "unreadable") {
    files.delete(id); // it was changed or deleted on the device, but the browser's database may have a copy
    failures.set(id, count);
    return { state: count <= maxAttempts ? "next" : "lost" };
  }
  const mayPass = reason.temporary || reason.status === 401;
  if (!mayPass || reason.errorCode === "DISK_FULL")
    return { state: "refused", reason: { code: "server", failure: reason.facts } };
  if (count >= maxAttempts) return { state: "refused", reason: { code: "broken" } };
  failures.set(id, count);
  setTimeout(resume, Math.max(refusals.waitAfter(reason), 500 * 2 ** count), id);
  return { state: "waiting" };
}

const ownUploads = () => list.read().filter(({ lease }) => lease?.tab === thisTab);

/** Lets this tab's waiting uploads continue, or only one of them. */
function resume(only?: string) {
  if (!canSendNow()) return;
  for (const { id, state } of ownUploads())
    if (state === "waiting" && id === (only ?? id)) list.update(id, { state: "next" });
  startUploads();
}

canSend.subscribe(() => {
  failures.clear();
  resume();
});
setInterval(startUploads, leaseMs / 4);
addEventListener("pageshow", () => {
  isLeaving = false;
});
addEventListener("pagehide", () => {
  isLeaving = true;
  for (const { id } of ownUploads()) list.update(id, { lease: undefined });
});

/** The files whose content this tab has looked for. */
const known = new Set<string>();

// Any tab may have added, removed or taken over a file.
uploads.subscribe((all) => {
  for (const id of known) if (!all.some((entry) => entry.id === id)) release(id);
  for (const { id, lease } of all) {
    if (lease?.tab !== thisTab) running.get(id)?.abort();
    if (known.has(id)) continue;
    known.add(id);
    void contentOf(id).then(() => {
      uploads.value = [...uploads.peek()]; // shows its preview
    });
  }
});

function release(id: string) {
  running.get(id)?.abort();
  const picture = previewUrls.get(id);
  for (const byId of [known, files, failures, previewUrls]) byId.delete(id);
  if (picture) setTimeout(() => URL.revokeObjectURL(picture), 10_000); // the page shows it until the message arrives
}
