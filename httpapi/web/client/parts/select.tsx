import { ChevronDown } from "lucide";
import { Field } from "./field";
import { Icon } from "./icon";
import * as css from "./select.module.css";
import { useId } from "./use-id";

interface Props<T extends string> {
  options: readonly { value: T; name: string }[];
  value: T;
  onChange: (value: T) => void;
  name?: string;
  disabled?: boolean;
  onKeyDown?: (event: KeyboardEvent) => void;
  autofocus?: boolean;
}

interface IdProps {
  id?: string;
  "aria-label"?: string;
  "aria-describedby"?: string;
}

const NativeSelect = <T extends string>({ options, onChange, ...rest }: Props<T> & IdProps) => (
  <span class={css.select}>
    <select onChange={(event) => onChange(event.currentTarget.value as T)} {...rest}>
      {options.map(({ value, name }) => (
        <option key={value} value={value}>
          {name}
        </option>
      ))}
    </select>
    <Icon of={ChevronDown} />
  </span>
);

/** A choice between many options, in the list of the browser. The label is for screen readers only. */
export const Select = <T extends string>({ label, ...rest }: Props<T> & { label: string }) => (
  <NativeSelect aria-label={label} {...rest} />
);

/** The same with a visible label above and a hint below. */
export function SelectField<T extends string>({ label, hint, ...rest }: Props<T> & { label: string; hint?: string }) {
  const id = useId();
  return (
    <Field label={label} hint={hint} id={id}>
      <NativeSelect id={id} aria-describedby={hint ? `${id}-note` : undefined} {...rest} />
    </Field>
  );
}
