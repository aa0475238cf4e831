import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { texts } from "../text/settings";

/** The switch that deletes all messages together with an account. */
export const EraseMessages = ({ value, onChange }: { value: boolean; onChange: (value: boolean) => void }) => (
  <Rows>
    <SwitchRow
      label={texts.account.erase}
      hint={value ? texts.account.eraseHint : texts.account.keepHint}
      checked={value}
      onChange={onChange}
    />
  </Rows>
);
