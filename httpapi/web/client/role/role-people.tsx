import { X } from "lucide";
import { Button, IconButton } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { paged } from "../parts/use-pages";
import type { Role } from "../sdk/types";
import { PersonPicker, PersonRow } from "../settings/person";
import { mayGrant, mayInCommunity } from "../state/permission";
import { mayChangeRolesOf, mayManageRole } from "../state/rank";
import { holderCounts, holderPages, holdersOf } from "../state/role";
import { text } from "../text";
import { command } from "../wire/connection";
import * as css from "./roles.module.css";

/** The members with a role. Users with the permission can give and take the role. */
export function RolePeople({ communityId, role }: { communityId: string; role: Role }) {
  const holders = holdersOf(communityId, role.id);
  const { rows: people, more } = paged(holders, holderPages(communityId, role.id));
  if (!people) return <LoadError of={holders} />;
  const count = more ? holderCounts(communityId).value?.get(role.id) : people.length;
  const roleFields = { communityId, roleId: role.id };
  const mayGive =
    !role.botId &&
    mayInCommunity("UPDATE_MEMBER", communityId) &&
    mayGrant(role, communityId) &&
    mayManageRole(communityId, role);
  return (
    <section class={css.people}>
      <h2>{count === undefined ? text.community.pages.members : text.role.roleHolders(count)}</h2>
      {mayGive && (
        <PersonPicker
          label={text.role.giveRole}
          communityId={communityId}
          without={new Set(people.map(({ userId }) => userId))}
          onPick={(userId) => command("role.assign", { ...roleFields, userId }).catch(toastFailure)}
        />
      )}
      <Rows>
        {people.map(({ userId, displayName, username }) => (
          <PersonRow key={userId} userId={userId}>
            {mayGive && mayChangeRolesOf(communityId, userId) && (
              <IconButton
                icon={X}
                label={text.role.takeRole(displayName || username)}
                onClick={() => command("role.unassign", { ...roleFields, userId }).catch(toastFailure)}
              />
            )}
          </PersonRow>
        ))}
      </Rows>
      {more && <Button onClick={more}>{text.member.showMore}</Button>}
    </section>
  );
}
