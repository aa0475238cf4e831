import type { Values } from "../parts/form";
import { Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { texts } from "../text/settings";
import type { Failure } from "../wire/failure";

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

/** The error of a form that deletes an account, if the account is the last admin of a community. */
export function explainLastAdmin(reason: Failure): Values {
  const found = /last Community Admin[^:]*(?:: (.*))?/.exec(reason.message);
  return found ? { form: texts.account.lastAdmin(found[1] ?? "") } : {};
}
