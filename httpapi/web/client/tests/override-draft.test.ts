import assert from "node:assert/strict";
import { test } from "node:test";
import {
  countChanges,
  emptyOverride,
  isDenied,
  type Override,
  withEveryone,
  withoutEmpty,
  withState,
} from "../channel/override-draft";

const everyone: Override = { ...emptyOverride("EVERYONE"), deny: ["CREATE_MESSAGE", "READ_SOUNDBOARD_SOUND"] };
const crew: Override = { ...emptyOverride("ROLE", "crew"), allow: ["CREATE_MESSAGE", "ATTACH_FILES"] };

test("a state replaces the other one, and keeps permissions that the editor doesn't show", () => {
  const { allow, deny } = withState(everyone, "CREATE_MESSAGE", "allow");
  assert.deepEqual([allow, deny], [["CREATE_MESSAGE"], ["READ_SOUNDBOARD_SOUND"]]);
  assert.deepEqual(withState(crew, "CREATE_MESSAGE", "inherit").allow, ["ATTACH_FILES"]);
});

test("changes are counted by permission", () => {
  const drafts: [name: string, draft: Override[], changes: number][] = [
    ["none", [everyone, crew], 0],
    ["an empty override", [everyone, crew, emptyOverride("MEMBER", "oskar")], 0],
    ["set to the same", [withState(everyone, "CREATE_MESSAGE", "deny"), crew], 0],
    ["from deny to allow", [withState(everyone, "CREATE_MESSAGE", "allow"), crew], 1],
    ["an override removed", [everyone], 2],
  ];
  for (const [name, draft, changes] of drafts) assert.equal(countChanges([everyone, crew], draft), changes, name);
});

test("the override for everyone is always shown, and sent only if it says something", () => {
  assert.equal(withEveryone([crew])[0]?.targetType, "EVERYONE");
  assert.deepEqual(withEveryone([everyone, crew]), [everyone, crew]);
  assert.deepEqual(withoutEmpty(withEveryone([crew])), [crew]);
});

test("a draft denies its editor what the server would", () => {
  const guests: Override = { ...emptyOverride("ROLE", "guests"), deny: ["CREATE_MESSAGE"] };
  const own: Override = { ...emptyOverride("MEMBER", "bea"), deny: ["CREATE_MESSAGE"] };
  const drafts: [name: string, draft: Override[], roleIds: string[], denied: boolean][] = [
    ["no overrides", [], ["crew"], false],
    ["denied to everyone", [everyone, crew], ["admins"], true],
    ["allowed to a role", [everyone, crew], ["crew"], false],
    ["denied to another role", [guests], ["crew"], false],
    ["two roles disagree", [guests, crew], ["crew", "guests"], false],
    ["denied to the member", [crew, own], ["crew"], true],
  ];
  for (const [name, draft, roleIds, denied] of drafts)
    assert.equal(isDenied(draft, "CREATE_MESSAGE", "bea", roleIds), denied, name);
});
