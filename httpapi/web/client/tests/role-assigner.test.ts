import assert from "node:assert/strict";
import { test } from "node:test";
import { assignersOf } from "../role/role-assigner";
import type { Action } from "../sdk/types";

const role = (position: number, ...actions: Action[]) => ({ position, actions, selfAssignable: false });

test("higher roles with the permission assign a role, and the top role assigns itself", () => {
  const [admin, elder, moderator, crew] = [role(1, "UPDATE_MEMBER"), role(2), role(3, "UPDATE_MEMBER"), role(4)];
  const roles = [{ ...role(0), selfAssignable: true }, admin, elder, moderator, crew];
  assert.deepEqual(assignersOf(crew, roles), [admin, moderator]);
  assert.deepEqual(assignersOf(moderator, roles), [admin]);
  assert.deepEqual(assignersOf(admin, roles), [admin]);
  const member = { ...role(9, "UPDATE_MEMBER"), kind: "MEMBER" as const };
  assert.deepEqual(assignersOf(moderator, [...roles, member]), [admin, elder]);
});
