import type { IconNode } from "lucide";
import type { ButtonHTMLAttributes, ComponentChildren } from "preact";
import { keyNamesOf } from "../state/shortcut";
import * as css from "./button.module.css";
import { Icon } from "./icon";

type NativeProps = Omit<ButtonHTMLAttributes<HTMLButtonElement>, "icon" | "type" | "disabled" | "class"> & {
  disabled?: boolean;
  type?: "button" | "submit";
  class?: string;
};

interface Props extends NativeProps {
  kind?: "plain" | "primary" | "danger" | "quiet";
  size?: "small" | "normal" | "large";
  wide?: boolean;
  icon?: IconNode;
  children: ComponentChildren;
}

export function Button({ kind = "plain", size = "normal", wide, icon, children, type = "button", ...rest }: Props) {
  const classes = [css.button, css[kind], css[size], wide && css.wide].filter(Boolean).join(" ");
  return (
    <button type={type} class={classes} {...rest}>
      {icon && <Icon of={icon} />}
      {children}
    </button>
  );
}

interface IconButtonProps extends NativeProps {
  icon: IconNode;
  /** What the button does, for screen readers and as a tooltip. */
  label: string;
  /** The keys that do the same, such as "Ctrl+E", for the tooltip. */
  shortcut?: string;
  /** For a button that switches something: whether it is on. */
  pressed?: boolean;
}

export function IconButton({
  icon,
  label,
  shortcut,
  pressed,
  type = "button",
  class: className = "",
  ...rest
}: IconButtonProps) {
  const title = shortcut ? `${label} (${keyNamesOf(shortcut).join("+")})` : label;
  return (
    <button
      type={type}
      class={`${css.iconButton} ${className}`}
      aria-label={label}
      title={title}
      aria-pressed={pressed}
      {...rest}
    >
      <Icon of={icon} />
    </button>
  );
}
