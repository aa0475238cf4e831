import "./browser";
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Failure } from "../sdk/failure";
import { maxPartSize, minPartSize } from "../sdk/limits";
import { upload } from "../wire/transfer";
import { FakeClock } from "./fake-clock";
import { FakeRequest, until } from "./fake-request";

const clock = new FakeClock();
const fileOf = (size: number) => new File([new Uint8Array(size)], "clip.mp4");
const stored = { id: "stored" };

/** Resolves to the file's ID, "retry" or the reason of a refusal. */
const start = (file: File, more: Partial<Parameters<typeof upload>[1]> = {}) =>
  upload(file, { resourceType: "MESSAGE_ATTACHMENT", key: "key", clock, ...more }).then(
    ({ id }) => id,
    (reason: Failure) => (reason.status === 0 ? "retry" : reason.errorCode),
  );

async function next(expected: string) {
  const request = await until(() => FakeRequest.sent.shift());
  assert.equal(`${request.method} ${request.path}`, expected);
  return request;
}
const creation = () => next("PUT /api/uploads/key");
const partAt = (offset: number) => next(`PUT /api/uploads/key/content?offset=${offset}`);
const finishing = () => next("POST /api/uploads/key/finish");

test("after any fault, an upload continues with a small part where the server says", async () => {
  const faults: ((request: FakeRequest) => void)[] = [
    (request) => request.onerror?.(),
    () => clock.advance(20_000),
    (request) => request.answer(400, { errorCode: "REQUEST_ABORTED" }),
    (request) => request.answer(408, {}),
    (request) => request.answer(200, undefined),
    (request) => request.answer(404, { errorCode: "UPLOAD_NOT_FOUND" }),
  ];
  for (const fault of faults) {
    const file = fileOf(1_000_000);
    const events: unknown[] = [];
    const attempt = async (steps: () => Promise<FakeRequest>) => {
      const result = start(file, { progress: (sent) => events.push(sent), onPartStored: () => events.push("stored") });
      fault(await steps());
      assert.equal(await result, "retry", `${fault}`);
    };
    await attempt(creation);
    await attempt(async () => {
      (await creation()).answer(200, { receivedBytes: 0 });
      return partAt(0);
    });
    await attempt(async () => {
      (await creation()).answer(200, { receivedBytes: 300_000 });
      const part = await partAt(300_000);
      assert.equal(part.size, minPartSize);
      part.upload.onprogress?.({ loaded: 5 });
      part.answer(200, { receivedBytes: file.size }); // another tab has sent the rest
      return finishing();
    });
    const result = start(file);
    (await creation()).answer(200, { receivedBytes: file.size, file: stored });
    assert.equal(await result, stored.id);
    assert.deepEqual(events, [0, 300_000, 300_005, "stored"]);
  }
  assert.deepEqual([FakeRequest.sent, clock.timers.size], [[], 0]);
});

test("a small photo is sent in one part", async () => {
  const file = new File([new Uint8Array(maxPartSize)], "photo.jpg", { type: "image/jpeg" });
  const result = start(file);
  (await creation()).answer(200, { receivedBytes: 0 });
  const part = await partAt(0);
  assert.equal(part.size, file.size);
  part.answer(200, { receivedBytes: file.size });
  (await finishing()).answer(200, { receivedBytes: file.size, file: stored });
  assert.equal(await result, stored.id);
});

test("parts stay below a proxy's limit", async () => {
  const file = fileOf(400_000);
  const result = start(file);
  (await creation()).answer(200, { receivedBytes: 0 });
  (await partAt(0)).answer(413, {});
  for (let receivedBytes = 0; receivedBytes < file.size;) {
    const part = await partAt(receivedBytes);
    assert.ok(part.size <= 128 * 1024);
    receivedBytes += part.size;
    part.answer(200, { receivedBytes });
  }
  (await finishing()).answer(200, { file: stored });
  assert.equal(await result, stored.id);
});

test("parts suit the speed, and neither a slow connection nor slow processing is a stall", async () => {
  for (const [bytesPerSecond, size, partSize] of [
    [5000, 400_000, minPartSize],
    [65_536, 2_000_000, 5 * 65_536],
    [1e9, 12_000_000, maxPartSize],
  ] as const) {
    const result = start(fileOf(size));
    (await creation()).answer(200, { receivedBytes: 0 });
    const sizes = [];
    for (let receivedBytes = 0; receivedBytes < size;) {
      const part = await partAt(receivedBytes);
      for (let loaded = 0; loaded < part.size; loaded += bytesPerSecond) {
        clock.advance(1000);
        part.upload.onprogress?.({ loaded });
      }
      sizes.push(part.size);
      receivedBytes += part.size;
      part.answer(200, { receivedBytes });
    }
    assert.equal(sizes.at(-2), partSize);
    for (let second = 0; second < 90; second++) {
      (await finishing()).answer(200, { file: null });
      await until(() => [...clock.timers].some(({ at }) => at === clock.now() + 1000));
      clock.advance(1000);
    }
    (await finishing()).answer(200, { file: stored });
    assert.equal(await result, stored.id);
  }
});

test("without a key, the file goes in one request, whose answer may take long", async () => {
  const result = start(fileOf(10), { key: "" });
  const whole = await next("POST /api/file-upload");
  whole.upload.onprogress?.({ loaded: 200, total: 200 });
  clock.advance(60_000);
  whole.answer(201, stored);
  assert.equal(await result, stored.id);
});

test("a refused file frees its parts", async () => {
  const result = start(fileOf(10));
  (await creation()).answer(200, { receivedBytes: 10 });
  (await finishing()).answer(422, { errorCode: "IMAGE_DAMAGED" });
  assert.equal(await result, "IMAGE_DAMAGED");
  (await next("DELETE /api/uploads/key")).answer(204, undefined);
});
