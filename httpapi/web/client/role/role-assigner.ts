import type { Role } from "../sdk/types";

type RoleFacts = Pick<Role, "kind" | "position" | "selfAssignable" | "actions">;

/** The roles that give both the rank and the permission to assign a role. The top role can also assign itself. */
export function assignersOf<R extends RoleFacts>({ position }: Pick<Role, "position">, roles: readonly R[]): R[] {
  const assigns = ({ actions }: R) => actions.includes("UPDATE_MEMBER");
  const allAssign = roles.some((role) => role.kind === "MEMBER" && assigns(role));
  const ranked = roles.filter((role) => role.kind !== "MEMBER" && !role.selfAssignable);
  const top = Math.min(...ranked.map((role) => role.position));
  return ranked.filter((role) => (role.position < position || role.position === top) && (allAssign || assigns(role)));
}
