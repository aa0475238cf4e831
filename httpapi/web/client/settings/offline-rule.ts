import type { Override, Role } from "../sdk/types";

/** Whether a published channel's pages are online with these permissions. The server's rule is `open_to_members`. */
export function isOpenToMembers(overrides: readonly Override[], member: Pick<Role, "id" | "actions">): boolean {
  const ofGroups = overrides.filter(({ userId }) => !userId);
  if (ofGroups.some(({ deny }) => deny?.includes("READ_CHANNEL"))) return false;
  return (
    (member.actions.includes("READ_CHANNEL") && member.actions.includes("READ_MESSAGE")) ||
    ofGroups.some(({ roleId, allow }) => (!roleId || roleId === member.id) && allow?.includes("READ_CHANNEL"))
  );
}
