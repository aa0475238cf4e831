import { BookOpen, Hand, type IconNode, Megaphone, Users } from "lucide";
import { Icon } from "../parts/icon";
import type { Channel } from "../sdk/types";
import { text } from "../text";
import { withoutAudience } from "./audience-draft";
import { type Override, withoutEmpty } from "./override-draft";
import * as css from "./presets.module.css";

export type Preset = Exclude<Channel["preset"], "CUSTOM" | "MODS_ONLY"> | "STAGE";

/** The preset that is in effect. The server has no label for a stage. */
export function presetOf(label: Channel["preset"], overrides: readonly Override[]): Preset | "CUSTOM" {
  if (withoutAudience(overrides).length === 0) return "NORMAL";
  if (label === "READ_ONLY" || label === "ANNOUNCEMENT") return label;
  return overrides.some(({ targetType, deny }) => targetType === "EVERYONE" && deny.includes("SPEAK"))
    ? "STAGE"
    : "CUSTOM";
}

/** The fields of a request that stores overrides, with the label by which the server remembers their preset. */
export function requestFor(preset: Preset | "CUSTOM", overrides: readonly Override[]) {
  const overwrites = withoutEmpty(overrides);
  const hasLabel = preset !== "STAGE" && preset !== "NORMAL" && withoutAudience(overwrites).length > 0;
  return { overwrites, preset: hasLabel ? preset : overwrites.length > 0 ? "CUSTOM" : "NORMAL" } as const;
}

const icons: Record<Preset, IconNode> = {
  NORMAL: Users,
  READ_ONLY: BookOpen,
  ANNOUNCEMENT: Megaphone,
  STAGE: Hand,
};

/** The presets that make sense for a type of channel, or without a type for a category. */
export const presetsFor = (type?: Channel["type"]): Preset[] =>
  type === "VOICE" ? ["NORMAL", "STAGE"] : ["NORMAL", "READ_ONLY", "ANNOUNCEMENT"];

interface Props {
  type?: Channel["type"];
  value: Preset | "CUSTOM" | undefined;
  onChoose: (preset: Preset) => void;
}

/** The usual sets of overrides about writing and speaking. */
export const Presets = ({ type, value, onChoose }: Props) => (
  <fieldset class={css.presets}>
    <legend>{text.override.access}</legend>
    {presetsFor(type).map((preset) => {
      const { name, hint } = text.override.presets[preset];
      return (
        <button key={preset} type="button" aria-pressed={preset === value} onClick={() => onChoose(preset)}>
          <Icon of={icons[preset]} />
          <b>{name}</b> <small>{hint}</small>
        </button>
      );
    })}
  </fieldset>
);
