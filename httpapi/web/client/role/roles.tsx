import { ArrowUpDown, Plus } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import type { Role } from "../sdk/types";
import { mayInCommunity } from "../state/permission";
import { isAboveRole } from "../state/rank";
import { holderCounts, isMemberRole, rolesIn } from "../state/role";
import { text } from "../text";
import { RoleEditor } from "./role";
import { RoleDot } from "./role-dot";
import { roleName } from "./role-name";
import { RoleOrder } from "./role-order";
import { RolePeople } from "./role-people";
import * as css from "./roles.module.css";

/** The value of `chosen` while the user creates a role. */
const newRole = "new";

/** The page with the roles of a community, and the permissions and members of the chosen one. */
export function Roles({ communityId }: { communityId: string }) {
  const [chosen, setChosen] = useState<string>();
  const [original, setOriginal] = useState<Role>();
  const create = (like?: Role) => {
    setOriginal(like);
    setChosen(newRole);
    document.querySelector("main")?.scrollTo(0, 0);
  };
  const roles = rolesIn(communityId).value;
  if (!roles) return <LoadError of={rolesIn(communityId)} />;
  const role = roles.find(({ id }) => id === chosen) ?? (chosen === newRole ? undefined : roles[0]);
  return (
    <div class={css.roles}>
      <nav class={css.list} aria-label={text.community.pages.roles}>
        {roles.map((r) => (
          <button key={r.id} type="button" aria-current={r.id === role?.id} onClick={() => setChosen(r.id)}>
            <RoleDot color={r.color} />
            <span dir="auto">{roleName(r)}</span>
            {!isMemberRole(r) && <small>{holderCounts(communityId).value?.get(r.id)}</small>}
          </button>
        ))}
        <div class={css.buttons}>
          {mayInCommunity("CREATE_ROLE", communityId) && (
            <Button icon={Plus} size="small" onClick={() => create()}>
              {text.role.newRole}
            </Button>
          )}
          {mayInCommunity("UPDATE_ROLE", communityId) &&
            roles.some((r) => !isMemberRole(r) && isAboveRole(communityId, r)) && (
              <Button icon={ArrowUpDown} size="small" onClick={() => openDialog(RoleOrder, { communityId })}>
                {text.role.reorder}
              </Button>
            )}
        </div>
      </nav>
      <RoleEditor
        key={role?.id ?? newRole}
        communityId={communityId}
        role={role}
        original={role ? undefined : original}
        onCreate={setChosen}
        onDuplicate={() => create(role)}
      />
      {role && !isMemberRole(role) && <RolePeople key={role.id} communityId={communityId} role={role} />}
    </div>
  );
}
