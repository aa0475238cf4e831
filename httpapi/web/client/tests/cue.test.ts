import "./browser";
import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { type Cue, watchCues } from "../call/cue";
import { type Call, type Caller, call, callers, silenced, toggleDeafened, toggleMuted } from "../state/call";

const become = (state?: Call["state"]) => () => {
  call.value = state && { where: { kind: "channel", id: "c" }, since: 0, state };
};
const silence = (is: boolean) => () => {
  silenced.value = is;
};
/** Each letter is a caller. */
const present = (ids: string) => () => {
  callers.value = [...ids].map((id) => ({ id }) as Caller);
};

test("a call makes one sound for each change", async () => {
  mock.timers.enable({ apis: ["setTimeout"] });
  const played: Cue[] = [];
  watchCues((cue) => played.push(cue));
  const story: [string, (() => void)[], Cue[]][] = [
    ["a call that fails", [become("connecting"), become()], []],
    ["joining a full room", [become("connecting"), become("connected"), present("abcd")], ["join"]],
    ["two join at once", [present("abcde"), present("abcdef")], ["join"]],
    ["one turns on a camera", [present("abcdef")], []],
    ["one leaves", [present("abcde")], ["leave"]],
    ["muting", [toggleMuted], ["mute"]],
    ["unmuting", [toggleMuted], ["unmute"]],
    ["deafening", [toggleDeafened], ["deafen"]],
    ["one leaves unheard", [present("abcd")], []],
    ["undeafening", [toggleDeafened], ["undeafen"]],
    ["a moderator mutes", [silence(true)], ["restricted"]],
    ["a moderator unmutes", [toggleMuted, silence(false)], ["allowed"]],
    ["a short drop", [become("lost"), become("connected")], []],
    ["the server restarts", [present("a"), become("lost")], ["lost"]],
    ["reconnecting", [become("connected"), present("ab")], ["restored"]],
    ["the others return", [present("abcd")], []],
    ["one joins later", [() => mock.timers.tick(10_000), present("abcde")], ["join"]],
    ["leaving", [become(), present("")], ["end"]],
  ];
  for (const [name, steps, want] of story) {
    for (const step of steps) step();
    await Promise.resolve();
    mock.timers.tick(1000);
    assert.deepEqual(played.splice(0), want, name);
  }
  mock.timers.reset();
});
