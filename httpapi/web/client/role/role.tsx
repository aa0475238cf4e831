import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { CopyId } from "../parts/copy-id";
import { TextField } from "../parts/field";
import { HelpLink } from "../parts/help-link";
import * as page from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { maxRoleName } from "../sdk/limits";
import type { Action, Role } from "../sdk/types";
import { useDraft } from "../settings/draft";
import { afterWarning, warningForRole } from "../settings/offline-warning";
import { SaveBar } from "../settings/save-bar";
import { withUndoNote } from "../settings/undo-note";
import { offerUndo } from "../settings/undo-offer";
import { mayGrant, mayInCommunity } from "../state/permission";
import { isAboveRole, mayManageRole } from "../state/rank";
import { createRole, holderCounts, isMemberRole, rolesIn } from "../state/role";
import { text } from "../text";
import { list } from "../text/format";
import { plain } from "../text/rich";
import { command } from "../wire/connection";
import { PermissionRow } from "./permission";
import { type PermissionEntry, permissions } from "./permissions";
import { roleName } from "./role-name";
import { RoleSettings, type Settings } from "./role-settings";
import * as css from "./roles.module.css";

interface Props {
  communityId: string;
  /** The role to edit; undefined: a new role. */
  role: Role | undefined;
  /** The role that a new one starts as a copy of. */
  original?: Role;
  onDuplicate: () => void;
  /** Called with the id of the new role. */
  onCreate: (id: string) => void;
}

const newSettings: Settings = {
  color: null,
  hoist: false,
  mentionable: false,
  selfAssignable: false,
  group: "",
  pickOne: false,
};

/** Each action is a value of its own, so that those which the user hasn't touched follow the changes of others. */
type Values = Settings & { name: string } & Partial<Record<Action, boolean>>;

function settingsOf({
  color,
  hoist,
  mentionable,
  selfAssignable,
  group = "",
  pickOne = false,
}: Role | Values): Settings {
  return { color, hoist, mentionable, selfAssignable, group, pickOne };
}

const switched = (actions: Action[], on: boolean): Partial<Values> =>
  Object.fromEntries(actions.map((action) => [action, on]));
const valuesOf = (role: Role): Values => ({ ...settingsOf(role), name: role.name, ...switched(role.actions, true) });
const isAction = (key: string): key is Action => key === key.toUpperCase();
const actionsOf = (values: Values) =>
  Object.keys(values)
    .filter(isAction)
    .filter((action) => values[action]);
const fieldsOf = (values: Values) => ({ ...settingsOf(values), name: values.name.trim(), actions: actionsOf(values) });

/** The form for the name, the settings and the permissions of a role. */
export function RoleEditor({ communityId, role, original, onCreate, onDuplicate }: Props) {
  const saved = role ? valuesOf(role) : { ...newSettings, name: "" };
  const copy = original && {
    ...valuesOf(original),
    name: plain(text.role.copyName(roleName(original))).slice(0, maxRoleName),
  };
  const draft = useDraft<Values>(saved, copy);
  const { name } = draft.values;
  const settings = settingsOf(draft.values);
  const actions = new Set(actionsOf(draft.values));
  const all = permissions().flatMap(({ entries }) => entries);
  const isChanged = (of: Action[]) => of.some((action) => action in draft.changes);
  const changedPermissions = all.filter((entry) => isChanged(entry.actions)).length;
  const changes = changedPermissions + Object.keys(draft.changes).filter((key) => !isAction(key)).length;
  const whyLocked = role && whyNotEditable(communityId, role);
  // The server refuses new permissions for a role that allows something which the user may not do himself.
  const exceedsUser = !!role && !mayGrant(role, communityId);
  const isOn = (entry: PermissionEntry) => entry.actions.some((action) => actions.has(action));
  const moderating = all.filter((entry) => !entry.everyday && isOn(entry)).map((entry) => entry.name);
  const whyNot = (entry: PermissionEntry) => {
    if (whyLocked) return undefined;
    if (!mayGrant(entry, communityId)) return text.role.notHeld;
    return settings.selfAssignable && !entry.everyday && !isOn(entry) ? text.role.notSelfAssignable : undefined;
  };
  const save = async () => {
    if (!name.trim()) return void document.querySelector<HTMLInputElement>("input[name=role]")?.reportValidity();
    const target = { communityId, exactActions: true, replyInThreads: actions.has("REPLY_IN_THREADS") };
    if (role) await draft.save("role.update", { ...target, roleId: role.id }, fieldsOf);
    else onCreate((await createRole({ ...target, ...fieldsOf(draft.values) })).id);
    await rolesIn(communityId).reload();
    draft.reset();
  };
  const warnAndSave = async () =>
    afterWarning(
      role && changedPermissions > 0 ? await warningForRole(communityId, { ...role, actions: [...actions] }) : "",
      save,
    );
  return (
    <div class={page.form}>
      {role?.isDefault ? (
        <p class={page.lead}>
          <b>{roleName(role)}</b> · {isMemberRole(role) ? text.role.forAll : text.role.defaultRole}
        </p>
      ) : (
        <TextField
          name="role"
          label={text.role.roleName}
          value={name}
          required
          disabled={!!whyLocked}
          maxLength={maxRoleName}
          autocomplete="off"
          onInput={(event) => draft.set({ name: event.currentTarget.value })}
        />
      )}
      {(whyLocked || exceedsUser) && <p class={page.note}>{whyLocked || text.role.roleAbove}</p>}
      <RoleSettings
        name={role?.isDefault ? roleName(role) : name}
        role={role}
        others={rolesIn(communityId).value ?? []}
        settings={settings}
        disabled={!!whyLocked}
        notSelfAssignable={moderating.length > 0 ? text.role.turnOffFirst(list(moderating)) : undefined}
        onChange={draft.set}
      />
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
                disabled={!!whyLocked || exceedsUser}
                reason={whyNot(entry)}
                onChange={(on) => draft.set(switched(entry.actions, on))}
              />
            ))}
          </Rows>
        </section>
      ))}
      <div class={css.buttons}>
        {role && mayInCommunity("CREATE_ROLE", communityId) && !exceedsUser && (
          <Button data-leaves onClick={onDuplicate}>
            {text.role.duplicate}
          </Button>
        )}
        {role &&
          !role.isDefault &&
          !role.botId &&
          mayInCommunity("DELETE_ROLE", communityId) &&
          isAboveRole(communityId, role) && (
            <Button onClick={() => confirmDeletion(communityId, role)}>{text.role.deleteRole}</Button>
          )}
        {role && <CopyId kind="role" id={role.id} communityId={communityId} as={Button} />}
        <HelpLink to="moderators/create-role" />
      </div>
      <SaveBar changes={changes} onUndo={draft.reset} onSave={warnAndSave} />
    </div>
  );
}

function whyNotEditable(communityId: string, role: Role): string | undefined {
  if (!mayInCommunity("UPDATE_ROLE", communityId)) return text.role.mayNotEdit;
  return mayManageRole(communityId, role) ? undefined : text.role.notBelow;
}

async function confirmDeletion(communityId: string, role: Role) {
  const count = (await holderCounts(communityId).reload())?.get(role.id);
  return openConfirm({
    title: text.role.deleteRoleTitle(role.name),
    note: withUndoNote(count === undefined ? text.role.deleteRoleUncounted : text.role.deleteRoleNote(count)),
    button: text.role.deleteRole,
    // Deleting a role without members doesn't need the permissions that it gives.
    action: () =>
      command(count === 0 ? "role.delete" : "role.forceDelete", { communityId, roleId: role.id }).then(() =>
        offerUndo(communityId, role.id),
      ),
  });
}
