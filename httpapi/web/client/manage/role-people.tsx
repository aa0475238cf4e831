import { X } from "lucide";
import { IconButton } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { mayGrant, mayInCommunity } from "../state/permission";
import { mayChangeRolesOf, mayManageRole } from "../state/rank";
import { holdersOf } from "../state/role";
import { number } from "../text/format";
import { manage } from "../text/managing";
import { command } from "../wire/connection";
import type { Role } from "../wire/types";
import * as page from "./page.module.css";
import { PersonPicker, PersonRow } from "./person";
import * as css from "./roles.module.css";

const maxShown = 200;

/** The members with a role. Users with the permission can give and take the role. */
export function RolePeople({ communityId, role }: { communityId: string; role: Role }) {
  const holders = holdersOf(communityId, role.id);
  const people = holders.value;
  if (!people) return <LoadError of={holders} />;
  const roleFields = { communityId, roleId: role.id };
  const mayGive =
    !role.botId &&
    mayInCommunity("UPDATE_MEMBER", communityId) &&
    mayGrant(role, communityId) &&
    mayManageRole(communityId, role);
  return (
    <section class={css.people}>
      <h2>{manage.roleHolders(people.length)}</h2>
      {mayGive && (
        <PersonPicker
          label={manage.giveRole}
          communityId={communityId}
          without={new Set(people.map(({ userId }) => userId))}
          onPick={(userId) => command("role.assign", { ...roleFields, userId }).catch(toastFailure)}
        />
      )}
      <Rows>
        {people.slice(0, maxShown).map(({ userId, displayName, username }) => (
          <PersonRow key={userId} userId={userId}>
            {mayGive && mayChangeRolesOf(communityId, userId) && (
              <IconButton
                icon={X}
                label={manage.takeRole(displayName || username)}
                onClick={() => command("role.unassign", { ...roleFields, userId }).catch(toastFailure)}
              />
            )}
          </PersonRow>
        ))}
      </Rows>
      {people.length > maxShown && <p class={page.note}>{manage.firstOnly(number(maxShown))}</p>}
    </section>
  );
}
