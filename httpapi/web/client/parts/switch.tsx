import { Row } from "./rows";
import * as css from "./switch.module.css";
import { useId } from "./use-id";

interface Props {
  label: string;
  checked: boolean;
  onChange: (checked: boolean) => void;
  disabled?: boolean;
  id?: string;
  /** The id of the element that explains the switch. */
  describedBy?: string;
}

/** A switch. The label is for screen readers only. */
export const Switch = ({ label, checked, onChange, describedBy, ...rest }: Props) => (
  <input
    class={css.switch}
    type="checkbox"
    role="switch"
    checked={checked}
    aria-checked={checked}
    aria-label={label}
    aria-describedby={describedBy}
    onChange={(event) => onChange(event.currentTarget.checked)}
    {...rest}
  />
);

/** A row of `Rows` with a switch, its label and a hint. */
export function SwitchRow({ hint, ...rest }: Omit<Props, "id" | "describedBy"> & { hint?: string }) {
  const id = useId();
  return (
    <Row title={rest.label} hint={hint} for={id}>
      <Switch id={id} describedBy={hint ? `${id}-note` : undefined} {...rest} />
    </Row>
  );
}
