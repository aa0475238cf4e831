import assert from "node:assert/strict";
import { mock, test } from "node:test";
import "./browser";
import type { Import } from "../sdk/types";
import { imports, showImport, watchImports } from "../state/import";
import {
  continueUpload,
  exportUploadOf,
  interruptedImportOf,
  looksLikeExport,
  stopUpload,
} from "../state/import-upload";
import { setAccessToken } from "../wire/access";
import { connect } from "../wire/connection";
import { FakeRequest, until } from "./fake-request";
import { FakeSocket } from "./server";

declare const setImmediate: (run: (value: unknown) => void) => void;

const partSize = 4 << 20;
const file = new File(["PK", new Uint8Array(2 * partSize)], "Garden Club export.zip", {
  lastModified: 1_700_000_000_123,
});
const partCount = 3;

const entry = (id: string, more: Partial<Import> = {}): Import => ({
  id,
  source: "slack",
  name: "",
  public: false,
  fileName: file.name,
  fileSize: file.size,
  fileModifiedAt: new Date(file.lastModified).toISOString(),
  receivedParts: 0,
  receivedBytes: (more.receivedParts ?? 0) * partSize,
  state: "UPLOADING",
  found: [],
  preview: null,
  progress: null,
  result: null,
  error: null,
  createdAt: "2026-01-01T00:00:00.000Z",
  ...more,
});

/** The next request with a part. */
const nextPart = () => until(() => FakeRequest.sent.shift());

test("the upload of the same file continues", async () => {
  imports.set([entry("other", { fileSize: 5 }), entry("garden", { receivedParts: 1 })]);
  assert.equal(interruptedImportOf(new File(["PK"], file.name)), undefined);
  const interrupted = interruptedImportOf(file);
  assert.equal(interrupted?.id, "garden");
  continueUpload(entry("garden", { receivedParts: 1 }), file);
  continueUpload(entry("garden", { receivedParts: 1 }), file); // has no effect, because the upload runs

  const second = await nextPart();
  assert.equal(second.path, `/api/instance/imports/garden/content?offset=${partSize}`);
  second.upload.onprogress?.({ loaded: 1000 });
  assert.equal(exportUploadOf("garden")?.sent, partSize + 1000);
  second.answer(200, entry("garden", { receivedParts: 2 }));
  const third = await nextPart();
  assert.deepEqual([third.path, third.size], [`/api/instance/imports/garden/content?offset=${2 * partSize}`, 2]);
  third.answer(200, entry("garden", { receivedParts: partCount, state: "CHECKING" }));
  await until(() => !exportUploadOf("garden"));
  assert.equal(imports.value?.find(({ id }) => id === "garden")?.state, "CHECKING");
  assert.equal(FakeRequest.sent.length, 0);
});

test("an upload ends when the import is complete already", async () => {
  continueUpload(entry("done", { receivedParts: 2 }), file);
  (await nextPart()).answer(200, entry("done", { state: "DONE" })); // the first answer was lost while the device slept
  await until(() => !exportUploadOf("done"));
  assert.equal(FakeRequest.sent.length, 0);
});

test("a part is sent again with growing delays, and at once when the client is online again", async () => {
  mock.timers.enable({ apis: ["setTimeout"] });
  setAccessToken("token");
  connect();
  await FakeSocket.last.open();
  FakeSocket.last.receive({ ev: "ready", d: { session: "s" } });
  continueUpload(entry("offline"), file);
  for (const delay of [1000, 2000, 4000]) {
    (await nextPart()).onerror?.();
    await until(() => exportUploadOf("offline")?.state === "waiting");
    mock.timers.tick(delay - 1);
    await new Promise(setImmediate);
    assert.equal(exportUploadOf("offline")?.state, "waiting", `sent again before ${delay} ms`);
    mock.timers.tick(1);
  }
  const silent = await nextPart();
  mock.timers.tick(60_000); // a device that slept reports no error
  await until(() => exportUploadOf("offline")?.state === "waiting");
  assert.equal(silent.path, "/api/instance/imports/offline/content?offset=0");

  FakeSocket.last.breakConnection();
  mock.timers.tick(1000);
  await FakeSocket.last.open();
  FakeSocket.last.receive({ ev: "resumed", d: { session: "s" } });
  await nextPart();
  stopUpload("offline");
  assert.equal(exportUploadOf("offline"), undefined);
  mock.timers.reset();
});

test("an upload ends when the server refuses a part or the file can't be read", async () => {
  continueUpload(entry("refused"), file);
  (await nextPart()).answer(413, { message: "Request Entity Too Large" });
  await until(() => exportUploadOf("refused")?.state === "failed");

  const changed = { size: file.size, slice: () => ({ arrayBuffer: () => Promise.reject(new Error("NotReadable")) }) };
  continueUpload(entry("changed"), changed as unknown as File);
  await until(() => exportUploadOf("changed")?.state === "failed");

  continueUpload(entry("refused"), file); // the user has chosen the file again
  await nextPart();
  assert.equal(exportUploadOf("refused")?.state, "sending");
  stopUpload("refused");
});

test("a file that is no export is noticed before the upload", async () => {
  assert.ok(await looksLikeExport(file, "discord"));
  assert.ok(await looksLikeExport(new File(['{"type":"version"}'], "export.jsonl"), "mattermost"));
  assert.ok(await looksLikeExport(new File(['\ufeff\n{"guild":{}}'], "general.json"), "discord"));
  assert.ok(!(await looksLikeExport(new File(["{}"], "users.json"), "slack")));
  assert.ok(!(await looksLikeExport(new File([], "empty.zip"), "slack")));
});

test("the server is asked again only while an import runs", async () => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const socket = FakeSocket.last;
  Object.assign(document, { removeEventListener() {} });
  const asked = () => socket.requests("import.list").length;
  const reply = async (list: Import[]) => {
    socket.receive({ id: socket.requests("import.list").at(-1)?.id, ok: list });
    for (let i = 0; i < 10; i++) await Promise.resolve();
  };
  const stop = watchImports();
  await reply([entry("a", { state: "IMPORTING" }), entry("b", { createdAt: "2026-01-02T00:00:00.000Z" })]);
  assert.deepEqual(
    imports.value?.map(({ id }) => id),
    ["b", "a"],
  );
  mock.timers.tick(3000);
  assert.equal(asked(), 2);
  await reply([entry("a", { state: "DONE" })]);
  for (let i = 0; i < 5; i++) {
    mock.timers.tick(3000);
    await new Promise(setImmediate);
  }
  assert.equal(asked(), 2, "nothing runs");
  showImport(entry("a", { state: "CHECKING" }));
  mock.timers.tick(3000);
  assert.equal(asked(), 3);
  stop();
  await reply([entry("a", { state: "CHECKING" })]);
  mock.timers.tick(3000);
  assert.equal(asked(), 3);
  mock.timers.reset();
});
