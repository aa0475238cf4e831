import type { IconNode } from "lucide";
import * as css from "./choice.module.css";
import { Icon } from "./icon";
import { useId } from "./use-id";

interface Props<T extends string> {
  label: string;
  options: readonly { value: T; name: string; icon?: IconNode }[];
  value: T;
  onChange: (value: T) => void;
  disabled?: boolean;
}

/** Radio buttons side by side, for a choice between a few options. */
export function Choice<T extends string>({ label, options, value, onChange, disabled }: Props<T>) {
  const name = useId();
  return (
    <span class={css.choice} role="radiogroup" aria-label={label}>
      {options.map((option) => (
        <label key={option.value}>
          <input
            type="radio"
            name={name}
            checked={option.value === value}
            disabled={disabled}
            onChange={() => onChange(option.value)}
          />
          <span>
            {option.icon && <Icon of={option.icon} />}
            {option.name}
          </span>
        </label>
      ))}
    </span>
  );
}
