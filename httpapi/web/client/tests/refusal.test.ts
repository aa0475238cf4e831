import "./browser";
import assert from "node:assert/strict";
import { test } from "node:test";
import { Pacer } from "../sdk/pacer";
import { Refusals } from "../sdk/refusal";
import { setAccessToken } from "../wire/access";
import { rest } from "../wire/rest";
import { FakeClock } from "./fake-clock";

test("a retry is never early, and the page knows the reason until then", () => {
  for (const [code, retryAfterMs, random, wait, reason] of [
    ["unavailable", 2000, 0, 2000, "busy"],
    ["unavailable", 2000, 1, 4000, "busy"],
    ["rate_limited", 60_000, 1, 70_000, "rateLimited"],
    ["unavailable", 0, 1, 0, undefined],
  ] as const) {
    const clock = new FakeClock();
    const shown: (string | undefined)[] = [];
    const refusals = new Refusals(
      clock,
      () => random,
      (latest) => shown.push(latest?.reason),
    );
    assert.equal(refusals.waitAfter({ code, retryAfterMs }), wait);
    clock.advance(wait);
    assert.equal(shown.at(-1), reason);
    clock.advance(1000);
    assert.equal(shown.at(-1), undefined);
  }
});

test("a REST request is repeated only if it had no effect and the wait is short enough", async () => {
  const realTimeout = setTimeout;
  Object.assign(globalThis, { setTimeout: (run: () => void) => realTimeout(run, 0) });
  for (const [token, method, status, errorCode, seconds, want] of [
    ["", "POST", 429, "RATE_LIMITED", 60, 2],
    ["", "POST", 429, "RATE_LIMITED", 600, 1],
    ["", "POST", 429, "TOO_MANY_CODES", 30, 1],
    ["t", "POST", 429, "RATE_LIMITED", 60, 1],
    ["t", "POST", 503, "SERVER_BUSY", 2, 2],
    ["t", "POST", 503, undefined, 2, 1],
    ["t", "GET", 503, undefined, 60, 2],
  ] as const) {
    let requests = 0;
    const refusal = { status, headers: { "Retry-After": `${seconds}` } };
    Object.assign(globalThis, { fetch: async () => Response.json({ errorCode }, ++requests > 1 ? {} : refusal) });
    setAccessToken(token);
    await rest(method, "/api/any").catch(() => undefined);
    assert.equal(requests, want, `${method} ${errorCode} ${seconds}`);
  }
});

test("frames stay in order and below the server's limit", () => {
  const clock = new FakeClock();
  const sent: string[] = [];
  const pacer = new Pacer(clock, (text) => sent.push(text));
  pacer.setLimit(100, 8500);
  const frames = Array.from({ length: 300 }, (_, i) => `${i}`);
  for (const frame of frames) pacer.send(frame);
  assert.equal(sent.length, 85);
  clock.advance(8500);
  pacer.reset();
  clock.advance(8500);
  assert.deepEqual(sent, frames.slice(0, 170));
});
