import type { Action, Override as WireOverride } from "../sdk/types";

// The overrides of a channel or category while the user edits them.

/** Requests may leave out fields, but replies have all. */
export type Override = Required<WireOverride>;

export type OverrideState = "deny" | "inherit" | "allow";

/** Identifies whom an override applies to: the id of a role or member, or `everyone`. */
export const targetOf = ({ roleId, userId }: Override) => roleId ?? userId ?? everyone;
export const everyone = "";

export const emptyOverride = (targetType: Override["targetType"], id?: string): Override => ({
  targetType,
  roleId: targetType === "ROLE" ? (id ?? null) : null,
  userId: targetType === "MEMBER" ? (id ?? null) : null,
  allow: [],
  deny: [],
});

/** The overrides with one for everyone at the start, which the server leaves out while it is empty. */
export const withEveryone = (overrides: readonly Override[]) =>
  overrides.some((override) => targetOf(override) === everyone) ? overrides : [emptyOverride("EVERYONE"), ...overrides];

export const withoutEmpty = (overrides: readonly Override[]) =>
  overrides.filter(({ allow, deny }) => allow.length + deny.length > 0);

export const stateOf = ({ allow, deny }: Override, action: string): OverrideState =>
  allow.includes(action) ? "allow" : deny.includes(action) ? "deny" : "inherit";

export function withState(override: Override, action: Action, state: OverrideState): Override {
  const changed = (list: "allow" | "deny") => [
    ...override[list].filter((other) => other !== action),
    ...(state === list ? [action] : []),
  ];
  return { ...override, allow: changed("allow"), deny: changed("deny") };
}

/** The number of permissions whose state differs, in all overrides together. */
export function countChanges(saved: readonly Override[], draft: readonly Override[]): number {
  const [before, after] = [statesIn(saved), statesIn(draft)];
  return [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key)).length;
}

/** The overrides with each state that differs from `before` to `after`. */
export function withChanges(overrides: readonly Override[], before: readonly Override[], after: readonly Override[]) {
  const [from, to] = [statesIn(before), statesIn(after)];
  const byTarget = new Map(overrides.map((override) => [targetOf(override), override]));
  for (const override of [...before, ...after]) {
    const target = targetOf(override);
    for (const action of [...override.allow, ...override.deny]) {
      const key = `${target} ${action}`;
      if (from.get(key) === to.get(key)) continue;
      const current = byTarget.get(target) ?? { ...override, allow: [], deny: [] };
      byTarget.set(target, withState(current, action as Action, to.get(key) ?? "inherit"));
    }
  }
  return withoutEmpty([...byTarget.values()]);
}

const statesIn = (overrides: readonly Override[]) =>
  new Map(
    overrides.flatMap((override) =>
      [...override.allow, ...override.deny].map((action) => [
        `${targetOf(override)} ${action}`,
        stateOf(override, action),
      ]),
    ),
  );

/** Whether overrides deny a member an action. Theirs beats those of roles, where Allow wins, which beat everyone's. */
export function isDenied(overrides: readonly Override[], action: Action, userId: string, roleIds: string[]): boolean {
  for (const targets of [[userId], roleIds, [everyone]]) {
    const states = overrides.filter((o) => targets.includes(targetOf(o))).map((o) => stateOf(o, action));
    if (states.includes("allow")) return false;
    if (states.includes("deny")) return true;
  }
  return false;
}
