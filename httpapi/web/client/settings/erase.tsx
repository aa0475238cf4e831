import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { text } from "../text";

/** The switch that deletes all messages together with an account. */
export const EraseMessages = ({ value, onChange }: { value: boolean; onChange: (value: boolean) => void }) => (
  <Rows>
    <SwitchRow
      label={text.account.erase}
      hint={value ? text.account.eraseHint : text.account.keepHint}
      checked={value}
      onChange={onChange}
    />
  </Rows>
);
