import { prompt } from "../parts/prompt";
import { toastFailure } from "../parts/toast";
import type { Factors } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { confirmed } from "../settings/reauthenticate";
import { text } from "../text";

export interface FactorProps {
  account: Factors;
  onChanged: () => void;
}

export const countFactors = (account: Factors) => account.passkeys.length + (account.authenticatorAddedAt ? 1 : 0);

/** Asks before it removes a factor, and says what the account loses with its last one. */
export const askToRemove = ({ account, onChanged }: FactorProps, title: string, remove: () => Promise<unknown>) =>
  prompt<unknown>(({ onDone, onClose }) => (
    <Confirm title={title} button={text.factor.remove} action={() => confirmed(remove).then(onDone)} onClose={onClose}>
      {countFactors(account) > 1
        ? text.factor.removeNote
        : `${text.factor.removeLastNote} ${account.required ? text.factor.required : ""}`}
    </Confirm>
  )).then(onChanged, toastFailure);
