import { TextField } from "../parts/field";
import type { Values } from "../parts/form";
import type { Failure } from "../sdk/failure";
import { text } from "../text";
import { explain } from "../text/failure";

/** The field "code", for a code of an authenticator app or a backup code. */
export const CodeField = ({ isBackup, error }: { isBackup?: boolean; error?: string }) => (
  <TextField
    name="code"
    label={isBackup ? text.factor.backupCode : text.factor.code}
    hint={isBackup ? text.factor.backupCodeHint : text.factor.codeHint}
    error={error}
    inputMode={isBackup ? "text" : "numeric"}
    autocomplete="one-time-code"
    spellcheck={false}
    required
  />
);

export function explainCode(failure: Failure): Values {
  if (failure.errorCode === "TOO_MANY_CODES" && failure.retryAfterMs)
    return { code: text.factor.tooManyCodes(Math.ceil(failure.retryAfterMs / 60_000)) };
  return failure.errorCode === "CODE_INCORRECT" ? { code: explain(failure) } : {};
}
