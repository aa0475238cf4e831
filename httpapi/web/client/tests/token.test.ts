import "./browser";
import assert from "node:assert/strict";
import { test } from "node:test";
import { Failure, offline } from "../sdk/failure";
import { AccessToken } from "../sdk/token";
import { setAccessToken } from "../wire/access";
import { rest } from "../wire/rest";
import { transfer } from "../wire/transfer";
import { FakeClock } from "./fake-clock";

const statusOf = (request: Promise<unknown>) =>
  request.then(
    () => 200,
    ({ status }: Failure) => status,
  );

test("a token is due by its age, until a renewal succeeds or the login has ended", async () => {
  for (const [status, staysDue] of [
    [200, false],
    [401, false],
    [0, true],
    [429, true],
    [503, true],
  ] as const) {
    const clock = new FakeClock();
    const token = new AccessToken(clock, async () =>
      status === 200 ? "new" : Promise.reject(new Failure("", status, "")),
    );
    token.set("old");
    clock.timers.clear(); // as in sleep
    clock.advance(44 * 60_000);
    assert.ok(!token.isDue());
    clock.advance(60_000);
    assert.ok(token.isDue());
    assert.deepEqual([await statusOf(token.renew()), token.isDue()], [status, staysDue]);
  }
});

test("renewals back off, however often they are asked for", async () => {
  for (const [status, retryAfterMs, want] of [
    [503, 0, [0, 1, 3, 7, 15, 25, 35]],
    [429, 30_000, [0, 30]],
  ] as const) {
    const clock = new FakeClock();
    const start = clock.now();
    const seconds: number[] = [];
    const token = new AccessToken(clock, async () => {
      seconds.push((clock.now() - start) / 1000);
      throw new Failure("", status, "", { retryAfterMs });
    });
    for (; clock.now() < start + 40_000; clock.advance(500))
      assert.deepEqual(await Promise.all([token.renew(), token.renew()].map(statusOf)), [status, status]);
    assert.deepEqual(seconds, want);
  }
});

test("a renewal without an answer makes way for the next", async () => {
  const clock = new FakeClock();
  let requests = 0;
  const token = new AccessToken(
    clock,
    (timeout) =>
      new Promise((resolve, reject) => {
        timeout.onabort = () => reject(offline());
        if (++requests > 1) resolve("new");
      }),
  );
  const first = statusOf(token.renew());
  clock.advance(30_000);
  assert.deepEqual([await first, await statusOf(token.renew()), token.current()], [0, 200, "new"]);
});

test("a refused request is repeated with a new token, unless it is a login or no one is logged in", async () => {
  const fetch = async (path: string, { headers }: { headers?: Record<string, string> }) => {
    const isAllowed = path === "/api/auth/refresh" || headers?.Authorization === "Bearer new";
    return Response.json({ accessToken: "new" }, { status: isAllowed ? 200 : 401 });
  };
  Object.assign(globalThis, { fetch });
  assert.equal(await statusOf(rest("POST", "/api/auth/logout")), 200, "before the first token");
  for (const [token, path, status] of [
    ["old", "/api/file-upload", 200],
    ["old", "/api/auth/sessions", 200],
    ["old", "/api/auth/desktop/authorize", 200],
    ["old", "/api/auth/login", 401],
    ["", "/api/file-upload", 401],
  ] as const) {
    setAccessToken(token);
    assert.equal(await statusOf(rest("POST", path)), status, path);
  }
});

test("an upload that was canceled while it waited doesn't start", () =>
  assert.rejects(
    transfer({ method: "PUT", path: "/", body: new Blob(), signal: AbortSignal.abort() }),
    ({ code }: Failure) => code === "aborted",
  ));
