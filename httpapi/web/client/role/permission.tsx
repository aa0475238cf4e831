import * as page from "../parts/page.module.css";
import { Row } from "../parts/rows";
import { Switch } from "../parts/switch";
import { useId } from "../parts/use-id";
import type { Action } from "../sdk/types";
import { text } from "../text";
import type { PermissionEntry } from "./permissions";
import * as css from "./roles.module.css";

interface Props {
  entry: PermissionEntry;
  /** All actions that the role allows. */
  actions: ReadonlySet<Action>;
  /** Whether the permission was changed and not saved. */
  changed: boolean;
  disabled: boolean;
  /** Why this one permission can't be changed. */
  reason: string | undefined;
  onChange: (on: boolean) => void;
}

/** A permission that a role may have, with a switch. It is marked if the role allows only some of its actions. */
export function PermissionRow({ entry, actions, changed, disabled, reason, onChange }: Props) {
  const id = useId();
  const allowedCount = entry.actions.filter((action) => actions.has(action)).length;
  const isComplete = allowedCount === entry.actions.length;
  const title = (
    <span class={changed ? css.changed : undefined}>
      {entry.name} {entry.powerful && <span class={page.warning}>{text.role.powerful}</span>}
      {allowedCount > 0 && !isComplete && <span class={page.tag}>{text.role.partly}</span>}
    </span>
  );
  return (
    <Row title={title} hint={[entry.hint, reason].filter(Boolean).join(" ")} for={id}>
      <Switch
        id={id}
        label={entry.name}
        describedBy={`${id}-note`}
        checked={isComplete}
        disabled={disabled || !!reason}
        onChange={onChange}
      />
    </Row>
  );
}
