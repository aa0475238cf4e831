import { useEffect, useState } from "preact/hooks";
import { Dialog } from "../parts/dialog";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { UserRoles } from "../settings/user-roles";
import { may } from "../state/permission";
import { isMemberRole, rolesOf } from "../state/role";
import { nameOf, userOf } from "../state/user";
import { manage } from "../text/managing";
import { texts } from "../text/settings";
import { command, read } from "../wire/connection";
import type { Role } from "../wire/types";
import * as css from "./page.module.css";
import { roleName } from "./role-name";

/** The dialog that gives roles to a member and takes them away. */
export default function MemberRoles(props: { communityId: string; userId: string; onClose: () => void }) {
  const { communityId, userId, onClose } = props;
  const [memberRoleIds, setMemberRoleIds] = useState<ReadonlySet<string>>();
  useEffect(() => {
    read("role.ofMember", { communityId, userId }).then(
      ({ roles }) => setMemberRoleIds(new Set(roles.map(({ id }) => id))),
      toastFailure,
    );
  }, [communityId, userId]);
  const setRole = async (role: Role, give: boolean) => {
    const assignment = { communityId, userId, roleId: role.id };
    const next = new Set(memberRoleIds);
    if (give) next.add(role.id);
    else next.delete(role.id);
    setMemberRoleIds(next);
    await command(give ? "role.assign" : "role.unassign", assignment).catch((reason) => {
      setMemberRoleIds(memberRoleIds);
      toastFailure(reason);
    });
  };
  const roles = rolesOf(communityId)?.filter((role) => !isMemberRole(role)) ?? [];
  // Inviting new people is a right on the whole server. It is set here as well, because moderators look for it here.
  const mayLetInvite = may("UPDATE_USER") && may("READ_INSTANCE_SETTINGS") && userOf(userId)?.role !== "OWNER";
  return (
    <Dialog title={manage.rolesOf(nameOf(userOf(userId)))} onClose={onClose}>
      <Rows>
        {memberRoleIds &&
          roles.map((role) => (
            <SwitchRow
              key={role.id}
              label={roleName(role)}
              checked={memberRoleIds.has(role.id)}
              disabled={role.actions.some((action) => !may(action, communityId))}
              onChange={(give) => setRole(role, give)}
            />
          ))}
      </Rows>
      <p class={css.note}>{manage.rolesNote}</p>
      {mayLetInvite && (
        <section class={css.section}>
          <h3>{texts.instance.title}</h3>
          <Rows>
            <UserRoles user={userId} only="Invite Manager" />
          </Rows>
        </section>
      )}
    </Dialog>
  );
}
