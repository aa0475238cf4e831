import assert from "node:assert/strict";
import { test } from "node:test";
import { emptyOverride, type OverrideState, withState } from "../channel/override-draft";
import { isOpenToMembers } from "../settings/offline-rule";

test("which permissions keep public pages online", () => {
  const rows: [Parameters<typeof emptyOverride>, OverrideState, ifMembersRead: boolean, otherwise: boolean][] = [
    [["EVERYONE"], "inherit", true, false],
    [["EVERYONE"], "allow", true, true],
    [["EVERYONE"], "deny", false, false],
    [["ROLE", "member"], "allow", true, true],
    [["ROLE", "crew"], "allow", true, false],
    [["ROLE", "crew"], "deny", false, false],
    [["MEMBER", "oskar"], "allow", true, false],
    [["MEMBER", "oskar"], "deny", true, false],
  ];
  for (const [target, state, ...want] of rows) {
    const overrides = [withState(emptyOverride(...target), "READ_CHANNEL", state)];
    const got = [
      isOpenToMembers(overrides, { id: "member", actions: ["READ_CHANNEL", "READ_MESSAGE"] }),
      isOpenToMembers(overrides, { id: "member", actions: [] }),
    ];
    assert.deepEqual(got, want, `${target} ${state}`);
  }
});
