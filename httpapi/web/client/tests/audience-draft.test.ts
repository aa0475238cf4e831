import assert from "node:assert/strict";
import { test } from "node:test";
import { type AccessDraft, asPrivate, isLimited, rebased, switched, viewRequestFor } from "../channel/audience-draft";
import { emptyOverride, type Override, targetOf } from "../channel/override-draft";

const actions: Record<string, string> = { view: "READ_CHANNEL", send: "CREATE_MESSAGE" };

/** Reads "private all-view crew+view @bea-send": the flag, and what everyone, a role or a member is allowed or denied. */
function draftOf(words: string): AccessDraft {
  const byName = new Map<string, Override>();
  for (const [, name = "", sign, action = ""] of words.matchAll(/(\S+)([+-])(\w+)/g)) {
    const type = name === "all" ? "EVERYONE" : name.startsWith("@") ? "MEMBER" : "ROLE";
    const override = byName.get(name) ?? emptyOverride(type, name);
    override[sign === "+" ? "allow" : "deny"].push(actions[action] ?? action);
    byName.set(name, override);
  }
  return { overrides: [...byName.values()], isPrivate: words.startsWith("private"), unlisted: [] };
}

const statesOf = ({ isPrivate, overrides }: AccessDraft) => [
  isPrivate,
  ...overrides
    .flatMap((one) => [
      ...one.allow.map((action) => `${targetOf(one)}+${action}`),
      ...one.deny.map((action) => `${targetOf(one)}-${action}`),
    ])
    .sort(),
];
const assertDraft = (draft: AccessDraft, words: string, name: string) =>
  assert.deepEqual(statesOf(draft), statesOf(draftOf(words)), name);

const choose = (draft: AccessDraft, saved: AccessDraft, limits: boolean, mayBePrivate = true) =>
  switched(draft, { limits, saved, mayBePrivate, memberRoleId: "member", viewers: [emptyOverride("ROLE", "admin")] });

test("the switch changes only who sees a channel, says so in the request, and can be switched back", () => {
  const cases: [name: string, saved: string, draft: string, isPrivate: boolean | undefined, includesView: boolean][] = [
    ["open", "all-send", "private all-send admin+view", true, true],
    ["an Allow that meant nothing", "member+view @eve+view", "private admin+view", true, true],
    ["a member's denial", "@eve-view", "private admin+view @eve-view", true, true],
    ["private", "private crew+view", "crew+view", false, false],
    ["private, and hidden below that", "private all-view", "all-view", false, false],
    ["hidden from everyone", "all-view crew+view @eve-view crew-send", "@eve-view crew-send", undefined, true],
    ["hidden from Member", "member-view crew+view", "", undefined, true],
  ];
  for (const [name, words, wanted, isPrivate, includesView] of cases) {
    const saved = draftOf(words);
    const limits = !isLimited(saved, saved, "member");
    const draft = choose(saved, saved, limits);
    assertDraft(draft, wanted, name);
    assert.equal(isLimited(draft, saved, "member"), limits, name);
    assert.deepEqual(
      viewRequestFor(saved, draft),
      { expectedIsPrivate: saved.isPrivate, isPrivate, includesView },
      name,
    );
    assertDraft(choose(draft, saved, !limits), words, `${name}, and back`);
  }
});

test("overrides hide what can't be private, such as a category", () => {
  assertDraft(choose(draftOf(""), draftOf(""), true, false), "all-view admin+view", "category");
});

test("a request includes who sees a private channel only if that has changed", () => {
  const saved = draftOf("private crew+view");
  assert.equal(viewRequestFor(saved, draftOf("private crew+view all-send")).includesView, false);
  assert.equal(viewRequestFor(saved, draftOf("private crew+view @bea+view")).includesView, true);
});

test("a new channel with its own readers is private, and keeps the denials of members", () => {
  const hidden = draftOf("all-view all-send member-view crew+view @eve-view");
  assertDraft(asPrivate(hidden), "private all-send crew+view @eve-view", "in a hidden category");
});

test("after a conflict, only the user's own changes go on top of the other admin's", () => {
  const cases: [name: string, before: string, draft: string, theirs: string, wanted: string][] = [
    ["they made it private", "", "all-send", "private admin+view", "private admin+view all-send"],
    ["they hid it", "", "all-send", "all-view", "all-view all-send"],
    ["they removed a role", "private crew+view", "private crew+view crew-send", "private", "private crew-send"],
    ["the user removed a role", "private crew+view", "private", "private crew+view guest+view", "private guest+view"],
    ["both changed one state", "all-send", "all+send", "", "all+send"],
    ["the user made it private", "", "private", "all-send", "private all-send"],
  ];
  for (const [name, before, draft, theirs, wanted] of cases)
    assertDraft(rebased(draftOf(before), draftOf(draft), draftOf(theirs)), wanted, name);
});
