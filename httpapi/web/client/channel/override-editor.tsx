import { Eye, Shield, User, Users } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Choice } from "../parts/choice";
import { Icon } from "../parts/icon";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { SelectField } from "../parts/select";
import { openInsteadOfChoosing } from "../parts/select-keys";
import { viewAsRole } from "../role/view-as-role";
import type { Action, Channel } from "../sdk/types";
import { PersonPicker } from "../settings/person";
import { me } from "../state/me";
import { roleName, roleSummaries, rolesOf } from "../state/member-role";
import { isServerOwner, mayInCommunity } from "../state/permission";
import { hasTopRole } from "../state/rank";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import { managingIn, overridableIn } from "./override-action";
import { emptyOverride, everyone, isDenied, type Override, stateOf, targetOf, withState } from "./override-draft";
import * as css from "./override-editor.module.css";

interface Props {
  communityId: string;
  /** The type of the channel; undefined for a category. */
  type?: Channel["type"];
  /** The first one is for everyone. */
  overrides: readonly Override[];
  onChange: (overrides: readonly Override[]) => void;
  isPrivate: boolean;
  /** The next request can't change who sees the channel. */
  isViewFixed: boolean;
  /** Closes the dialog; undefined while that would drop changes. */
  onLeave?: () => void;
}

const icons = { EVERYONE: Users, ROLE: Shield, MEMBER: User };
const states = (["deny", "inherit", "allow"] as const).map((value) => ({ value, name: text.override.states[value] }));

const ownDenialWarnings: Partial<Record<Action, string>> = {
  READ_CHANNEL: text.override.deniesOwnViewing,
  CREATE_MESSAGE: text.override.deniesOwnSending,
};

/** Overrides apply to admins too, but not to the owners of the server. */
function deniesUser(overrides: readonly Override[], action: Action, communityId: string): boolean {
  const user = me.value;
  if (!user || isServerOwner(user)) return false;
  const roleIds = rolesOf(communityId, user.id).map(({ id }) => id);
  return isDenied(overrides, action, user.id, roleIds);
}

/** The list of those who have an override, and beside it the permissions of the selected one. */
export function OverrideEditor({ communityId, type, overrides, isPrivate, isViewFixed, onChange, onLeave }: Props) {
  const [target, select] = useState(everyone);
  const [managing] = useState(() => managingIn(overrides));
  const roles = roleSummaries(communityId).value ?? [];
  const selected = overrides.find((override) => targetOf(override) === target) ?? (overrides[0] as Override);
  const targets = new Set(overrides.map(targetOf));
  const roleOf = ({ roleId }: Override) => roles.find(({ id }) => id === roleId);
  const titleOf = (override: Override) => {
    const role = roleOf(override);
    if (override.userId) return nameOf(userOf(override.userId)) || text.common.somebody;
    return role ? roleName(role) : override.roleId ? text.override.role : text.override.everyone;
  };
  const add = (targetType: Override["targetType"], id: string) => {
    onChange([...overrides, emptyOverride(targetType, id)]);
    select(id);
  };
  const replaceSelected = (...next: Override[]) =>
    onChange(overrides.flatMap((override) => (override === selected ? next : override)));
  const warningAbout = (action: Action) => {
    const warning = ownDenialWarnings[action];
    // Denials for everyone and for roles mean nothing for seeing a private channel, and otherwise spare the user's role.
    const isSpared = action === "READ_CHANNEL" ? isPrivate || isViewFixed : !hasTopRole(communityId);
    return (
      warning &&
      deniesUser(isSpared ? overrides.filter(({ userId }) => userId) : overrides, action, communityId) && (
        <span class={page.error} role="status">
          {warning}
        </span>
      )
    );
  };
  const hintAbout = (action: Action) => {
    if (action === "REPLY_IN_THREADS") return text.override.followsSending;
    return warningAbout(action) || (isPrivate && action === "READ_CHANNEL" && text.override.privateView);
  };
  const mayChangeView = !isViewFixed && !(isPrivate && selected.targetType === "EVERYONE");
  const otherRoles = roles.filter(({ id }) => !targets.has(id));
  const selectedRole = roleOf(selected);
  return (
    <div class={css.editor}>
      <div class={page.form}>
        <div class={css.targets}>
          {overrides.map((override) => (
            <button
              key={targetOf(override)}
              type="button"
              aria-pressed={override === selected}
              onClick={() => select(targetOf(override))}
            >
              <Icon of={icons[override.targetType]} />
              <span>{titleOf(override)}</span>
            </button>
          ))}
        </div>
        {otherRoles.length > 0 && (
          <SelectField
            label={text.override.addRole}
            value=""
            onKeyDown={openInsteadOfChoosing}
            options={[
              { value: "", name: text.override.chooseRole },
              ...otherRoles.map((role) => ({ value: role.id, name: roleName(role) })),
            ]}
            onChange={(id) => add("ROLE", id)}
          />
        )}
        <PersonPicker
          label={text.override.addMember}
          communityId={communityId}
          without={targets}
          onPick={(id) => add("MEMBER", id)}
        />
      </div>
      <section class={css.override}>
        <h4>
          {selected.targetType === "EVERYONE"
            ? text.override.decidedBy.everyone
            : text.override.overrideFor(titleOf(selected))}
        </h4>
        <Rows>
          {[...overridableIn(type), ...managing].map((action) => (
            <Row key={action} title={text.override.actions[action]} hint={hintAbout(action)}>
              <span class={css[stateOf(selected, action)]}>
                <Choice
                  label={text.override.actions[action]}
                  options={states}
                  value={stateOf(selected, action)}
                  disabled={(action === "READ_CHANNEL" && !mayChangeView) || !mayInCommunity(action, communityId)}
                  onChange={(state) => replaceSelected(withState(selected, action, state))}
                />
              </span>
            </Row>
          ))}
        </Rows>
        <div class={css.buttons}>
          {selected.targetType !== "EVERYONE" && (
            <Button onClick={() => replaceSelected()}>{text.override.remove}</Button>
          )}
          {selectedRole && onLeave && (
            <Button
              icon={Eye}
              onClick={() => {
                onLeave();
                viewAsRole(communityId, selectedRole);
              }}
            >
              {text.override.viewAsRole}
            </Button>
          )}
        </div>
      </section>
    </div>
  );
}
