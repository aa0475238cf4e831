import { BookOpen, Hand, type IconNode, Megaphone, Shield, Users } from "lucide";
import { Icon } from "../parts/icon";
import { text } from "../text";
import type { Channel, ChannelOverrides } from "../wire/types";
import * as css from "./presets.module.css";

export type Preset = Exclude<Channel["preset"], "CUSTOM"> | "STAGE";

/** The preset that is in effect. The server has no label for a stage. */
export const presetOf = ({ preset, overwrites }: Pick<ChannelOverrides, "preset" | "overwrites">) =>
  preset === "CUSTOM" && overwrites.some(({ targetType, deny }) => targetType === "EVERYONE" && deny?.includes("SPEAK"))
    ? "STAGE"
    : preset;

const icons: Record<Preset, IconNode> = {
  NORMAL: Users,
  READ_ONLY: BookOpen,
  ANNOUNCEMENT: Megaphone,
  STAGE: Hand,
  MODS_ONLY: Shield,
};

/** The presets that make sense for a type of channel, or without a type for a category. */
export const presetsFor = (type?: Channel["type"]): Preset[] =>
  type === "VOICE" ? ["NORMAL", "STAGE", "MODS_ONLY"] : ["NORMAL", "READ_ONLY", "ANNOUNCEMENT", "MODS_ONLY"];

interface Props {
  type?: Channel["type"];
  value: Preset | "CUSTOM" | undefined;
  /** For a new channel in a category: without a preset it gets the category's overrides. */
  inherits?: boolean;
  onChoose: (preset: Preset) => void;
}

/** The usual sets of overrides. They aren't radio buttons, because each arrow key would then apply one. */
export const Presets = ({ type, value, inherits, onChoose }: Props) => (
  <fieldset class={css.presets}>
    <legend>{text.override.access}</legend>
    {presetsFor(type).map((preset) => {
      const [name, hint] = inherits && preset === "NORMAL" ? text.override.likeCategory : text.override.presets[preset];
      return (
        <button key={preset} type="button" aria-pressed={preset === value} onClick={() => onChoose(preset)}>
          <Icon of={icons[preset]} />
          <b>{name}</b> <small>{hint}</small>
        </button>
      );
    })}
  </fieldset>
);
