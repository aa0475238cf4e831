import { signal } from "@preact/signals";
import { Failure } from "../sdk/failure";
import { maxExportFileName } from "../sdk/limits";
import type { CreateImport, CreateSemaphoreImport, Import } from "../sdk/types";
import { command, connectionState } from "../wire/connection";
import { refusals } from "../wire/refusal";
import { sendParts } from "../wire/transfer";
import { imports, showImport } from "./import";

/**
 * An export that this tab uploads. "waiting": the server does not answer, so the tab sends the part again later;
 * "failed": the server has refused a part, or the browser can't read the file.
 */
export interface ExportUpload {
  state: "sending" | "waiting" | "failed";
  /** How many bytes are uploaded, also by earlier visits. */
  sent: number;
  /** When the upload began or continued, in ms since 1970, and how many bytes were uploaded then. */
  since: number;
  sentBefore: number;
  /** Why the upload waits or has failed. */
  failure?: unknown;
}

const uploads = signal<ReadonlyMap<string, ExportUpload>>(new Map());
const running = new Map<string, AbortController>();

export const exportUploadOf = (importId: string) => uploads.value.get(importId);

/** How many bytes of an export the server has. */
export const receivedOf = ({ state, receivedBytes, fileSize }: Import) =>
  state === "UPLOADING" ? receivedBytes : fileSize;

const longestDelay = 60_000;

const nameOf = (file: File) => [...file.name.trim()].slice(0, maxExportFileName).join("");

/** Whether an import is about this file. A browser does not keep the file itself, so the user has to choose it again. */
export const isExportOf = ({ fileName, fileSize, fileModifiedAt }: Import, file: File) =>
  fileName === nameOf(file) && fileSize === file.size && Date.parse(fileModifiedAt) === file.lastModified;

/** Whether a file begins like an export, which is a zip file. Mattermost also has exports in lines of JSON. */
export async function looksLikeExport(file: File, source: Import["source"]): Promise<boolean> {
  const start = await file
    .slice(0, 1024)
    .text()
    .catch(() => ""); // it is a folder, for example
  const mayBeJSON = source === "mattermost" || source === "discord";
  return start.startsWith("PK") || (mayBeJSON && start.trimStart().startsWith("{"));
}

/** The import of this file whose upload was interrupted, if there is one. */
export const interruptedImportOf = (file: File) =>
  imports.peek()?.find((entry) => entry.state === "UPLOADING" && isExportOf(entry, file));

/** Creates an import and uploads its export. */
export async function uploadExport(file: File, about: Pick<CreateImport, "source" | "name" | "public">) {
  const created = await command("import.create", { ...about, ...describe(file) });
  showImport(created);
  continueUpload(created, file);
}

/** Lets the server connect to the database of a Semaphore server, and uploads a zip file with its files if there is one. */
export async function importDatabase(
  oldServer: Pick<CreateSemaphoreImport, "databaseUrl" | "refreshSecret">,
  file?: File,
) {
  const created = await command("import.semaphore", { ...oldServer, ...(file && describe(file)) });
  showImport(created);
  if (file) continueUpload(created, file);
}

const describe = (file: File) => ({
  fileName: nameOf(file),
  fileSize: file.size,
  fileModifiedAt: new Date(file.lastModified).toISOString(),
});

/** Uploads the parts that the server does not have yet. */
export function continueUpload(entry: Import, file: File) {
  if (running.has(entry.id)) return;
  const stop = new AbortController();
  running.set(entry.id, stop);
  uploadParts(entry, file, stop.signal)
    .then(
      () => change(entry.id, undefined),
      (failure) => !stop.signal.aborted && change(entry.id, { state: "failed", failure }),
    )
    .finally(() => running.delete(entry.id));
}

export function stopUpload(importId: string) {
  running.get(importId)?.abort();
  change(importId, undefined);
}

/** Changes an upload; undefined removes it. */
function change(id: string, next: Partial<ExportUpload> | undefined) {
  const changed = new Map(uploads.peek());
  const before = changed.get(id) ?? { state: "sending", sent: 0, since: Date.now(), sentBefore: 0 };
  if (next) changed.set(id, { ...before, ...next });
  else changed.delete(id);
  uploads.value = changed;
}

async function uploadParts(entry: Import, file: File, stop: AbortSignal) {
  const { id } = entry;
  const path = `/api/instance/imports/${id}`;
  let latest = entry;
  let failedAttempts = 0;
  const progress = (sent: number) => change(id, { sent });
  const onAnswer = (answer: Import) => {
    stop.throwIfAborted();
    showImport(answer);
    latest = answer;
    failedAttempts = 0;
    return receivedOf(answer);
  };
  for (;;) {
    const sent = receivedOf(latest);
    change(id, { state: "sending", sent, sentBefore: sent, since: Date.now(), failure: undefined });
    try {
      return await sendParts(path, file, sent, onAnswer, { progress, signal: stop });
    } catch (reason) {
      if (stop.aborted || !(reason instanceof Failure && reason.temporary)) throw reason;
      if (reason.code !== "rate_limited") change(id, { state: "waiting", failure: reason });
      await delay(Math.max(refusals.waitAfter(reason), Math.min(longestDelay, 1000 * 2 ** failedAttempts++)), stop);
      stop.throwIfAborted();
    }
  }
}

/** Resolves after a time, or earlier when the client is online again or the upload is stopped. */
function delay(ms: number, stop: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    let before = connectionState.peek();
    const finish = () => {
      clearTimeout(timer);
      unsubscribe();
      resolve();
    };
    const timer = setTimeout(finish, ms);
    const unsubscribe = connectionState.subscribe((now) => {
      if (now === "online" && before !== "online") finish();
      before = now;
    });
    stop.addEventListener("abort", finish, { once: true });
  });
}
