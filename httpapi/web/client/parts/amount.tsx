import { Choice } from "./choice";
import * as css from "./page.module.css";

interface Props {
  label: string;
  options: number[];
  name: (amount: number) => string;
  value: number;
  onChange: (amount: number) => void;
}

/** A choice between a few numbers, with its label above. `name` turns a number into a text. */
export const Amount = ({ label, options, name, value, onChange }: Props) => (
  <div class={css.amount}>
    <b>{label}</b>
    <Choice
      label={label}
      options={options.map((amount) => ({ value: String(amount), name: name(amount) }))}
      value={String(value)}
      onChange={(amount) => onChange(Number(amount))}
    />
  </div>
);
