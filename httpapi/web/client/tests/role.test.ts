import assert from "node:assert/strict";
import { test } from "node:test";
import "./browser";
import { effect } from "@preact/signals";
import { memberRoleIds, nameStyle, roleSummaries } from "../state/member-role";
import { isAboveRole, mayChangeRolesOf, mayManageRole, outranks } from "../state/rank";
import { readableColor } from "../state/role-color";
import { setAccessToken } from "../wire/access";
import { connect, disconnect } from "../wire/connection";
import { FakeSocket } from "./server";

test("every color is readable in both themes", () => {
  for (const hex of ["#000000", "#ffffff", "#0000ff", "#ffff00", "#808080", "#e5484d"]) {
    const [onLight = 1, onDark = 0] = [...readableColor(hex).matchAll(/linear (\S+) (\S+) ([^)]+)/g)].map(
      ([, r, g, b]) => 0.2126 * Number(r) + 0.7152 * Number(g) + 0.0722 * Number(b),
    );
    // The darkest background of the light theme and the lightest of the dark one: a selected row.
    assert.ok((0.73 + 0.05) / (onLight + 0.05) >= 4.5, `${hex} on light`);
    assert.ok((onDark + 0.05) / (0.035 + 0.05) >= 4.5, `${hex} on dark`);
  }
});

test("a moderator is offered only what is below them, and one request serves all members", async () => {
  const roles = [
    { id: "admin", position: 10, rank: 91, color: "#ff0000" },
    { id: "gamer", position: 15, rank: 1, selfAssignable: true, color: "#00ff00" },
    { id: "moderator", position: 20, rank: 81 },
    { id: "member", position: 100, rank: 1 },
  ];
  const held: Record<string, string[]> = {
    bea: ["moderator", "gamer"],
    ada: ["gamer", "admin"],
    peer: ["moderator"],
    oskar: ["member", "gamer"],
    noor: ["member"],
  };
  const answers: Record<string, unknown> = {
    "start.get": { user: { id: "bea" }, communities: [] },
    "role.summaries": roles,
    "role.ofMembers": Object.entries(held).map(([userId, roleIds]) => ({
      userId,
      roleIds,
      instanceOwner: userId === "noor",
    })),
  };
  setAccessToken("token");
  connect();
  const socket = FakeSocket.last;
  await socket.open();
  const asked: string[] = [];
  socket.send = (frame) => {
    const { id, op } = JSON.parse(frame);
    asked.push(op);
    if (answers[op]) queueMicrotask(() => socket.receive({ id, ok: answers[op] }));
  };
  socket.receive({ ev: "ready", d: { session: "s" } });
  const users = [...Object.keys(held), "left"];
  await new Promise<void>((loaded) =>
    effect(() => {
      const values = [roleSummaries("harbor").value, ...users.map((id) => memberRoleIds("harbor", id).value)];
      if (!values.includes(undefined)) loaded();
    }),
  );
  const those = (may: (communityId: string, userId: string) => boolean) => users.filter((id) => may("harbor", id));
  assert.deepEqual(those(outranks), ["oskar", "left"]);
  assert.deepEqual(those(mayChangeRolesOf), ["bea", "oskar", "left"]);
  for (const may of [isAboveRole, mayManageRole])
    assert.deepEqual(
      roles.filter((role) => may("harbor", role)).map(({ id }) => id),
      ["member"],
    );
  assert.deepEqual(nameStyle("harbor", "ada"), { "--id-text": readableColor("#ff0000") });
  assert.deepEqual(nameStyle("harbor", "peer"), { "--id-text": "var(--fg-1)" });
  assert.equal(asked.filter((op) => op === "role.ofMembers").length, 1);
  disconnect();
});
