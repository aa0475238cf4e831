import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { TextField } from "../parts/field";
import { Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import { mayGrant, mayInCommunity } from "../state/permission";
import { createRole, holdersOf, isMemberRole } from "../state/role";
import { manage } from "../text/managing";
import { command } from "../wire/connection";
import type { Action, Role } from "../wire/types";
import { openDialog } from "./open";
import * as page from "./page.module.css";
import { PermissionRow } from "./permission";
import { permissions } from "./permissions";
import { roleName } from "./role-name";
import * as css from "./roles.module.css";
import { SaveBar } from "./save-bar";

interface Props {
  communityId: string;
  /** The role to edit; undefined: a new role. */
  role: Role | undefined;
  /** The actions that a new role allows at first. */
  initialActions: Action[];
  /** Called with the id of the new role. */
  onCreate: (id: string) => void;
}

/** The form for the name and the permissions of a role. */
export function RoleEditor({ communityId, role, initialActions, onCreate }: Props) {
  const savedActions = new Set(role?.actions ?? initialActions);
  const savedName = role?.name ?? "";
  const [name, setName] = useState(savedName);
  const [actions, setActions] = useState<ReadonlySet<Action>>(savedActions);
  const all = permissions().flatMap(({ entries }) => entries);
  const isChanged = (of: Action[]) => of.some((action) => actions.has(action) !== savedActions.has(action));
  const changes = all.filter((entry) => isChanged(entry.actions)).length + (name !== savedName ? 1 : 0);
  // The server refuses changes of a role that allows something which the user may not do himself.
  const isAboveUser = !mayGrant(role ?? { actions: initialActions }, communityId);
  const isLocked = isAboveUser || !mayInCommunity(role ? "UPDATE_ROLE" : "CREATE_ROLE", communityId);
  const undo = () => {
    setName(savedName);
    setActions(savedActions);
  };
  const save = async () => {
    const change = { communityId, name: name.trim(), actions: [...actions] };
    if (role) await command("role.update", { roleId: role.id, ...change });
    else onCreate((await createRole(change)).id);
  };
  return (
    <div class={page.form}>
      {role?.isDefault ? (
        <p class={page.lead}>
          <b>{roleName(role)}</b>. {isMemberRole(role) ? manage.forAll : manage.defaultRole}
        </p>
      ) : (
        <TextField
          name="role"
          label={manage.roleName}
          value={name}
          required
          maxLength={50}
          autocomplete="off"
          onInput={(event) => setName(event.currentTarget.value)}
        />
      )}
      {isAboveUser && <p class={page.note}>{manage.roleAbove}</p>}
      {permissions().map((group) => (
        <section key={group.name} class={css.group}>
          <h2>{group.name}</h2>
          <Rows>
            {group.entries.map((entry) => (
              <PermissionRow
                key={entry.key}
                entry={entry}
                actions={actions}
                changed={isChanged(entry.actions)}
                disabled={isLocked || !mayGrant(entry, communityId)}
                onChange={(on) => setActions(withActions(actions, entry.actions, on))}
              />
            ))}
          </Rows>
        </section>
      ))}
      {role && !role.isDefault && mayInCommunity("DELETE_ROLE", communityId) && (
        <div>
          <Button onClick={() => confirmDeletion(communityId, role)}>{manage.deleteRole}</Button>
        </div>
      )}
      <SaveBar changes={name.trim() ? changes : 0} onUndo={undo} onSave={save} />
    </div>
  );
}

function withActions(actions: ReadonlySet<Action>, changed: Action[], on: boolean): ReadonlySet<Action> {
  const next = new Set(actions);
  for (const action of changed) {
    if (on) next.add(action);
    else next.delete(action);
  }
  return next;
}

async function confirmDeletion(communityId: string, role: Role) {
  const holders = holdersOf(communityId, role.id);
  const people = await holders.settled();
  if (!people) return toastFailure(holders.failure);
  return openDialog(() => import("./confirm"), {
    title: manage.deleteRoleTitle(role.name),
    note: manage.deleteRoleNote(people.length),
    button: manage.deleteRole,
    action: async () => {
      // The server deletes only roles without members. It accepts 120 requests in 10 seconds, so at most 100 members
      // are removed.
      for (const { userId } of people.slice(0, 100))
        await command("role.unassign", { communityId, userId, roleId: role.id });
      await command("role.delete", { communityId, roleId: role.id });
    },
  });
}
