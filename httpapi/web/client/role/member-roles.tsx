import { Dialog } from "../parts/dialog";
import { LoadError } from "../parts/load-error";
import * as css from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import type { Role } from "../sdk/types";
import { UserRoles } from "../settings/user-roles";
import { nameHere } from "../state/nickname";
import { isServerOwner, mayGrant, mayOnServer } from "../state/permission";
import { mayManageRole } from "../state/rank";
import { isMemberRole, rolesIn } from "../state/role";
import { userOf } from "../state/user";
import { text } from "../text";
import { command, read } from "../wire/connection";
import { roleName } from "./role-name";

/** The dialog that gives roles to a member and takes them away. */
export function MemberRoles(props: { communityId: string; userId: string; onClose: () => void }) {
  const { communityId, userId, onClose } = props;
  const assigned = useLoad("roles", `${communityId} ${userId}`, async () => {
    const { roles } = await read("role.ofMember", { communityId, userId });
    return roles.map(({ id }) => id);
  });
  const memberRoleIds = assigned.value;
  const showRole = ({ id }: Role, has: boolean) =>
    assigned.change((ids) => (has ? [...ids, id] : ids.filter((other) => other !== id)));
  const setRole = async (role: Role, give: boolean) => {
    const assignment = { communityId, userId, roleId: role.id };
    showRole(role, give);
    await command(give ? "role.assign" : "role.unassign", assignment).catch((reason) => {
      showRole(role, !give);
      toastFailure(reason);
    });
  };
  const roles =
    rolesIn(communityId).value?.filter((role) => !isMemberRole(role) && (role.botId ?? userId) === userId) ?? [];
  const whyNot = (role: Role) => {
    if (role.botId) return text.role.ofBot;
    if (!mayManageRole(communityId, role)) return text.role.notBelowShort;
    return mayGrant(role, communityId) ? undefined : text.role.exceedsOwn;
  };
  // Inviting new people is a right on the whole server. It is set here as well, because moderators look for it here.
  const mayLetInvite =
    mayOnServer("UPDATE_USER") &&
    mayOnServer("READ_INSTANCE_SETTINGS") &&
    !isServerOwner(userOf(userId)) &&
    !userOf(userId)?.bot;
  return (
    <Dialog title={text.role.rolesOf(nameHere(userOf(userId)))} onClose={onClose}>
      <LoadError of={assigned.failure ? assigned : rolesIn(communityId)} />
      <Rows>
        {memberRoleIds &&
          roles.map((role) => (
            <SwitchRow
              key={role.id}
              label={roleName(role)}
              checked={memberRoleIds.includes(role.id)}
              hint={whyNot(role)}
              disabled={!!whyNot(role)}
              onChange={(give) => setRole(role, give)}
            />
          ))}
      </Rows>
      <p class={css.note}>{text.role.rolesNote}</p>
      {mayLetInvite && (
        <section class={css.section}>
          <h3>{text.instance.title}</h3>
          <Rows>
            <UserRoles user={userId} only="INVITE_MANAGER" />
          </Rows>
        </section>
      )}
    </Dialog>
  );
}
