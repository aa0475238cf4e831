import assert from "node:assert/strict";
import { test } from "node:test";
import { effect } from "@preact/signals";
import { Failure } from "../sdk/failure";
import { inBatches } from "../state/batch";
import { type Loadable, Loader, Resource, type Source } from "../state/resource";
import { FakeClock } from "./fake-clock";

declare const setImmediate: (run: (value: unknown) => void) => void;
const handled = () => new Promise(setImmediate);

const failure = (status: number, retryAfterMs = 0) => new Failure("any", status, "", { retryAfterMs });

/** A resource of lists whose requests the test answers. */
function setUp(options: Partial<Source<string[]>> = {}) {
  const clock = new FakeClock();
  const loader = new Loader(clock);
  const requests: { key: string; resolve: (list: string[]) => void; reject: (reason: Failure) => void }[] = [];
  const lists = new Resource<string[]>(loader, {
    subject: "channels",
    load: (key) => new Promise((resolve, reject) => requests.push({ key, resolve, reject })),
    ...options,
  });
  loader.resync();
  const answer = (result: string[] | Failure, index = -1) => {
    if (result instanceof Failure) requests.at(index)?.reject(result);
    else requests.at(index)?.resolve(result);
    return handled();
  };
  return { clock, loader, lists, list: lists.at("a"), requests, answer };
}

/** Depends on the value like a component. Returns a function that ends this. */
const show = (loadable: Loadable<string[]>) => effect(() => void loadable.value);

test("a key loads once when it is read, however many read it", async () => {
  const { lists, list, requests, answer } = setUp();
  lists.at("never read");
  show(list);
  show(lists.at("a"));
  assert.deepEqual([list.value, list.failure], [undefined, undefined]);
  await answer(["x"]);
  assert.deepEqual(list.value, ["x"]);
  assert.deepEqual(
    requests.map(({ key }) => key),
    ["a"],
  );
});

test("temporary failures are no value, and are retried with growing delays up to a limit", async () => {
  const { clock, loader, list, requests, answer } = setUp();
  show(list);
  for (const longest of [1000, 2000, 4000, 8000, 16_000, 30_000, 30_000]) {
    await answer(failure(503));
    assert.deepEqual([list.value, list.failure?.status, loader.failed.value.length], [undefined, 503, 1]);
    const sent = requests.length;
    clock.advance(longest / 2 - 1);
    assert.equal(requests.length, sent);
    clock.advance(longest / 2 + 1);
    assert.equal(requests.length, sent + 1);
  }
  await answer(["x"]);
  assert.deepEqual([list.value, list.failure, loader.failed.value, clock.timers.size], [["x"], undefined, [], 0]);
});

test("a retry waits as long as the server asks", async () => {
  const { clock, list, requests, answer } = setUp();
  show(list);
  await answer(failure(429, 5000));
  clock.advance(4999);
  assert.equal(requests.length, 1);
  clock.advance(1);
  assert.equal(requests.length, 2);
});

for (const { status, keepsValue, retries, isReported } of [
  { status: 0, keepsValue: true, retries: true, isReported: true },
  { status: 503, keepsValue: true, retries: true, isReported: true },
  { status: 400, keepsValue: true, retries: false, isReported: true },
  { status: 403, keepsValue: false, retries: false, isReported: false },
  { status: 404, keepsValue: false, retries: false, isReported: false },
])
  test(`a reload that fails with status ${status}`, async () => {
    const { clock, loader, list, requests, answer } = setUp();
    show(list);
    await answer(["x"]);
    list.invalidate();
    await answer(failure(status));
    assert.deepEqual([list.value, list.failure?.status], [keepsValue ? ["x"] : undefined, status]);
    assert.equal(loader.failed.value.length, isReported ? 1 : 0);
    clock.advance(60_000);
    assert.equal(requests.length, retries ? 3 : 2);
  });

for (const [name, retry] of Object.entries<(loader: Loader, list: Loadable<string[]>) => void>({
  "a resumed connection": (loader) => loader.resume(),
  "a new session": (loader) => loader.resync(),
  "the user": (_, list) => list.retry(),
}))
  test(`${name} retries at once, and only once`, async () => {
    const { clock, loader, list, requests, answer } = setUp();
    show(list);
    await answer(failure(503));
    retry(loader, list);
    assert.equal(requests.length, 2);
    clock.advance(60_000);
    assert.equal(requests.length, 2);
  });

test("what the page doesn't show is neither retried nor reported, but loads when it is shown again", async () => {
  const { clock, loader, list, requests, answer } = setUp();
  const hide = show(list);
  await answer(failure(503));
  hide();
  assert.deepEqual([loader.failed.value, clock.timers.size], [[], 0]);
  loader.resume();
  assert.equal(requests.length, 1);
  show(list);
  await answer(["x"]);
  assert.deepEqual(list.value, ["x"]);
});

test("a resync loads what the page shows now, and the rest when it is read", async () => {
  const { loader, lists, list, requests, answer } = setUp();
  const hidden = lists.at("b");
  hidden.set(["old"]);
  show(list);
  await answer(["x"]);
  loader.resync();
  assert.equal(requests.length, 2);
  assert.deepEqual(hidden.value, ["old"]);
  await answer(["new"]);
  assert.deepEqual(hidden.value, ["new"]);
});

test("a late answer doesn't undo an event", async () => {
  const { lists, list, answer } = setUp();
  show(list);
  list.change((all) => all.filter((item) => item !== "deleted"));
  await answer(["x", "deleted"]);
  assert.deepEqual(list.value, ["x"]);

  show(lists.at("b"));
  lists.at("b").set(["from the event"]);
  await answer(["older"]);
  assert.deepEqual(lists.at("b").value, ["from the event"]);
});

test("only the newest request counts, and reload waits for it", async () => {
  const { list, answer } = setUp();
  show(list);
  const reloaded = list.reload();
  list.invalidate();
  await answer(["second"], 1);
  await answer(["third"], 2);
  await answer(failure(503), 0);
  assert.deepEqual([await reloaded, list.value, list.failure], [["third"], ["third"], undefined]);
});

test("the next login sees no value, answer or failure of the previous one", async () => {
  const { clock, loader, lists, list, requests, answer } = setUp();
  show(lists.at("b"));
  await answer(failure(503));
  list.set(["bea's"]);
  show(list);
  list.invalidate();
  loader.clear();
  assert.deepEqual([list.value, loader.failed.value, clock.timers.size], [undefined, [], 0]);
  assert.equal(requests.length, 2, "nothing loads without a login");
  loader.resync();
  await answer(["bea's, late"], 1);
  assert.equal(list.value, undefined);
  await answer(
    ["oskar's"],
    requests.findLastIndex(({ key }) => key === "a"),
  );
  assert.deepEqual(list.value, ["oskar's"]);
});

test("a value that comes with the initial data needs no request, and keeps the events since", () => {
  let hasInitialData = false;
  const { loader, lists, list, requests } = setUp({ enabled: () => hasInitialData });
  show(list);
  show(lists.at("missing"));
  list.change((all) => [...all, "created"]);
  hasInitialData = true;
  list.fill(["x"]);
  loader.resume();
  assert.deepEqual(list.value, ["x", "created"]);
  assert.deepEqual(
    requests.map(({ key }) => key),
    ["missing"],
  );
});

test("a value with a maximum age loads again only when it is shown again after that time", async () => {
  const { clock, list, requests, answer } = setUp({ maxAge: 5000 });
  const hide = show(list);
  await answer(["x"]);
  hide();
  clock.advance(4999);
  const hideAgain = show(list);
  clock.advance(1);
  assert.deepEqual([list.value, requests.length], [["x"], 1]);
  hideAgain();
  show(list);
  assert.equal(requests.length, 2);
});

test("with too many keys, the oldest are dropped unless the page shows them", () => {
  const { loader, lists, list } = setUp({ maxKeys: 10 });
  show(list);
  for (let i = 0; i < 100; i++) lists.at(`${i}`).set([]);
  assert.ok(lists.all().size <= 10);
  assert.equal(loader.loadables.size, lists.all().size);
  assert.deepEqual([lists.find("a") === list, !!lists.find("0"), !!lists.find("99")], [true, false, true]);
});

test("ids that are read together share requests and their failures", async () => {
  const clock = new FakeClock();
  const batches: string[][] = [];
  const load = inBatches(clock, 2, async (ids) => {
    batches.push(ids);
    if (ids.includes("broken")) throw failure(503);
    return new Map([["a", "A"]]);
  });
  const results = ["a", "missing", "c", "broken"].map((id) => load(id).catch(({ status }: Failure) => status));
  clock.advance(250);
  await handled();
  assert.deepEqual(batches, [["a", "missing"]]);
  clock.advance(250);
  assert.deepEqual(await Promise.all(results), ["A", null, 503, 503]);
});

test("a restored value still loads, replaces no answer, and isn't stored again", async () => {
  const { loader, lists, list, answer } = setUp({ storeAs: "lists" });
  show(list);
  await answer(["fresh"]);
  show(lists.at("hidden"));
  await answer(failure(403));
  const keys = ["a", "hidden", "b c"];
  loader.restore(new Map(keys.map((key) => [`lists ${key}`, ["old"]])));
  assert.deepEqual(
    keys.map((key) => lists.at(key).value),
    [["fresh"], undefined, ["old"]],
  );
  assert.deepEqual([...loader.storableValues()], [["lists a", ["fresh"]]]);
  await answer(["loaded"]);
  assert.deepEqual(loader.storableValues().get("lists b c"), ["loaded"]);
});
