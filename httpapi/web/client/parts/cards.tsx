import type { IconNode } from "lucide";
import * as css from "./cards.module.css";
import { Icon } from "./icon";
import { useId } from "./use-id";

interface Props<T> {
  label: string;
  options: { value: T; name: string; hint: string; icon: IconNode }[];
  value: T;
  onChange: (value: T) => void;
}

/** A choice between a few options, shown as large cards with an icon and a hint. */
export function Cards<T extends string>({ label, options, value, onChange }: Props<T>) {
  const name = useId();
  return (
    <div class={css.cards} role="radiogroup" aria-label={label}>
      {options.map((option) => (
        <label key={option.value}>
          <input
            type="radio"
            name={name}
            aria-label={option.name}
            checked={option.value === value}
            onChange={() => onChange(option.value)}
          />
          <Icon of={option.icon} />
          <b>{option.name}</b>
          <small>{option.hint}</small>
        </label>
      ))}
    </div>
  );
}
