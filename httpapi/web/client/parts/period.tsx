import { quantity } from "../text/format";
import { SelectField } from "./select";

/** The periods to choose from, in days. The server accepts any number up to 36,500. */
const periods = [7, 30, 90, 180, 365, 730, 1825, 3650];

/** Returns "30 days" or "2 years" in the user's language. */
export function formatDays(count: number): string {
  const [unit, amount] = count % 365 === 0 ? (["year", count / 365] as const) : (["day", count] as const);
  return quantity(amount, unit);
}

interface Props {
  label: string;
  hint?: string;
  /** The name of the option "without an end". */
  endless: string;
  /** In days; null: without an end. */
  value: number | null;
  onChange: (value: number | null) => void;
  disabled?: boolean;
}

/** A field for how long something is kept. */
export function Period({ endless, value, onChange, ...rest }: Props) {
  const choices = value === null || periods.includes(value) ? periods : [...periods, value].sort((a, b) => a - b);
  return (
    <SelectField
      {...rest}
      value={String(value ?? "")}
      options={[{ value: "", name: endless }, ...choices.map((n) => ({ value: String(n), name: formatDays(n) }))]}
      onChange={(chosen) => onChange(chosen ? Number(chosen) : null)}
    />
  );
}
