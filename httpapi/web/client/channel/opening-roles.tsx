import * as css from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { assignersOf } from "../role/role-assigner";
import type { RoleSummary } from "../sdk/types";
import { roleName, roleSummaries } from "../state/member-role";
import { mayInCommunity } from "../state/permission";
import { isMemberRole, rolesIn } from "../state/role";
import { text } from "../text";
import { list } from "../text/format";
import type { Override } from "./override-draft";

/** Lists the roles that overrides let view a channel, and who can hand them out. */
export function OpeningRoles({ communityId, overrides }: { communityId: string; overrides: readonly Override[] }) {
  const allowed = new Set(overrides.filter(({ allow }) => allow.includes("READ_CHANNEL")).map(({ roleId }) => roleId));
  const opening = roleSummaries(communityId).value?.filter((r) => allowed.has(r.id) && !isMemberRole(r) && !r.botId);
  if (!opening?.length) return null;
  const roles = (mayInCommunity("READ_ROLE", communityId) && rolesIn(communityId).value) || [];
  const whoAssigns = (role: RoleSummary) => {
    if (role.selfAssignable) return text.override.anyoneTakes;
    const names = assignersOf(role, roles).map((assigner) => roleName(assigner));
    return names.length > 0 ? text.override.assignedBy(list(names)) : undefined;
  };
  return (
    <>
      <div>
        <h3>
          <b>{text.override.openingRoles}</b>
        </h3>
        <p class={css.note}>{text.override.openingRolesNote}</p>
      </div>
      <Rows>
        {opening.map((role) => (
          <Row key={role.id} title={roleName(role)} hint={whoAssigns(role)} />
        ))}
      </Rows>
    </>
  );
}
