import "./browser";
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { isTalking, listenForTalkKey } from "../call/push-to-talk";
import { changePreference } from "../state/call-preference";

const listeners = new Map<string, (event: object) => void>();
Object.assign(globalThis, { addEventListener: listeners.set.bind(listeners) });

const send =
  (name: string, fields = {}) =>
  () =>
    listeners.get(name)?.({ target: {}, preventDefault() {}, ...fields });
const wait = (ms: number) => () => mock.timers.tick(ms);
const v = { code: "KeyV", key: "v" };
const [down, up, sideDown] = [send("keydown", v), send("keyup", v), send("mousedown", { button: 3 })];
const inField = { target: { matches: () => true } };

const cases: [name: string, key: string, steps: (() => void)[], talks: boolean][] = [
  ["the key is held", "KeyV", [down, wait(9000)], true],
  ["another key is held", "F8", [down], false],
  ["another key is released", "KeyV", [down, send("keyup", { code: "KeyW" }), wait(200)], true],
  ["within the release delay", "KeyV", [down, up, wait(199)], true],
  ["after the release delay", "KeyV", [down, up, wait(200)], false],
  ["pressed again within the delay", "KeyV", [down, up, wait(100), down, wait(200)], true],
  ["the key types text", "KeyV", [send("keydown", { ...v, ...inField })], false],
  ["a function key in a field", "F8", [send("keydown", { code: "F8", key: "F8", ...inField })], true],
  ["the window loses the focus", "KeyV", [down, send("blur")], false],
  ["the tab is hidden", "KeyV", [down, send("visibilitychange")], false],
  ["the browser opens its menu", "KeyV", [down, send("contextmenu")], false],
  ["Command hides the release", "KeyV", [down, send("keyup", { key: "Meta" }), wait(200)], false],
  ["the key changes while held", "KeyV", [down, () => changePreference({ key: "F8" }), up, wait(200)], false],
  ["a side button is held", "Mouse4", [sideDown, send("mousemove", { buttons: 8 }), wait(200)], true],
  ["a side button is released", "Mouse4", [sideDown, send("mouseup", { button: 3 }), wait(200)], false],
  ["it is released elsewhere", "Mouse4", [sideDown, send("mousemove", { buttons: 0 }), wait(200)], false],
];

test("push to talk follows its key and never sticks", () => {
  mock.timers.enable({ apis: ["setTimeout"] });
  for (const [name, key, steps, talks] of cases) {
    const call = new AbortController();
    changePreference({ mode: "key", key, releaseDelayMs: 200 });
    listenForTalkKey(call.signal);
    for (const step of steps) step();
    assert.equal(isTalking.value, talks, name);
    call.abort();
    assert.equal(isTalking.value, false, `${name}, after the call`);
  }
  mock.timers.reset();
});
