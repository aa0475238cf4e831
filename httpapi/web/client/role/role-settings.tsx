import { TextField } from "../parts/field";
import * as page from "../parts/page.module.css";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { maxRoleGroup } from "../sdk/limits";
import type { Role } from "../sdk/types";
import { readableColor } from "../state/role-color";
import { text } from "../text";
import * as css from "./role-color.module.css";

export type Settings = Required<Pick<Role, "color" | "hoist" | "mentionable" | "selfAssignable" | "group" | "pickOne">>;

interface Props {
  name: string;
  role: Pick<Role, "isDefault" | "kind" | "botId"> | undefined;
  /** The roles whose groups this one can join. */
  others: readonly Role[];
  settings: Settings;
  disabled: boolean;
  /** Why the role can't become self-assignable. */
  notSelfAssignable: string | undefined;
  onChange: (change: Partial<Settings>) => void;
}

const palette = [
  ["red", "#e5484d"],
  ["orange", "#f07b1d"],
  ["yellow", "#e2a400"],
  ["green", "#30a46c"],
  ["teal", "#12a594"],
  ["blue", "#3e7bfa"],
  ["purple", "#8e4ec6"],
  ["pink", "#d6409f"],
] as const;

/** The color and the switches of a role. */
export function RoleSettings({ name, role, others, settings, disabled, notSelfAssignable, onChange }: Props) {
  const joinGroup = (group: string) =>
    onChange({
      group,
      pickOne: others.some((other) => other.pickOne && other.group?.toLowerCase() === group.trim().toLowerCase()),
    });
  const row = (key: Exclude<keyof Settings, "color" | "group">, reason?: string) => (
    <SwitchRow
      label={text.role[key]}
      hint={reason ?? text.role[`${key}Hint`]}
      checked={settings[key]}
      disabled={disabled || !!reason}
      onChange={(on) => onChange({ [key]: on })}
    />
  );
  return (
    <>
      <ColorField name={name} color={settings.color} disabled={disabled} onChange={(color) => onChange({ color })} />
      {role?.kind !== "MEMBER" && (
        <Rows>
          {row("hoist")}
          {row("mentionable")}
          {!role?.isDefault &&
            !role?.botId &&
            row("selfAssignable", settings.selfAssignable ? undefined : notSelfAssignable)}
        </Rows>
      )}
      {settings.selfAssignable && (
        <>
          <TextField
            name="group"
            label={text.role.group}
            hint={text.role.groupHint}
            value={settings.group}
            list="role-groups"
            disabled={disabled}
            maxLength={maxRoleGroup}
            autocomplete="off"
            onInput={(event) => joinGroup(event.currentTarget.value)}
          />
          <datalist id="role-groups">
            {[...new Set(others.map(({ group }) => group))].map(
              (group) => group && <option key={group} value={group} />,
            )}
          </datalist>
          {settings.group && <Rows>{row("pickOne")}</Rows>}
        </>
      )}
    </>
  );
}

interface ColorProps {
  name: string;
  color: string | null;
  disabled: boolean;
  onChange: (color: string | null) => void;
}

function ColorField({ name, color, disabled, onChange }: ColorProps) {
  const swatch = (value: string | null, label: string | undefined) => (
    <input
      key={value}
      type="radio"
      name="color"
      class={value ? undefined : css.none}
      style={value ? { background: value } : undefined}
      aria-label={label}
      title={label}
      checked={color === value}
      onChange={() => onChange(value)}
    />
  );
  const isCustom = !!color && !palette.some(([, value]) => value === color);
  return (
    <fieldset class={css.field} disabled={disabled}>
      <legend>{text.role.color}</legend>
      <div class={css.swatches}>
        {swatch(null, text.role.noColor)}
        {palette.map(([key, value]) => swatch(value, text.role.colors[key]))}
        <input
          type="color"
          class={`${css.custom} ${isCustom ? css.chosen : ""}`}
          aria-label={text.role.customColor}
          title={text.role.customColor}
          value={color ?? "#808080"}
          onInput={(event) => onChange(event.currentTarget.value)}
        />
        {color && (
          <span class={css.preview} style={{ color: readableColor(color) }}>
            {name}
          </span>
        )}
      </div>
      <p class={page.note}>{text.role.colorHint}</p>
    </fieldset>
  );
}
