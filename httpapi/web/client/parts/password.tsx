import { Eye, EyeOff } from "lucide";
import { useState } from "preact/hooks";
import type { Failure } from "../sdk/failure";
import { text } from "../text";
import { IconButton } from "./button";
import { TextField } from "./field";

interface Props {
  label: string;
  hint?: string;
  error?: string;
  name: string;
  /**
   * Whether the user chooses a new password. Password managers then suggest one instead of filling in the current one.
   */
  isNew?: boolean;
}

/** A password field with a button that shows the password. */
export function PasswordField({ isNew, ...field }: Props) {
  const [shown, setShown] = useState(false);
  const showButton = (
    <IconButton
      icon={shown ? EyeOff : Eye}
      label={text.form.showPassword}
      pressed={shown}
      onClick={() => setShown(!shown)}
    />
  );
  return (
    <TextField
      type={shown ? "text" : "password"}
      autocomplete={isNew ? "new-password" : "current-password"}
      autocapitalize="none"
      spellcheck={false}
      required
      minLength={isNew ? 8 : undefined}
      end={showButton}
      {...field}
    />
  );
}

/** Whether a failure belongs to the field of a new password. */
export const refusesNewPassword = ({ errorCode }: Failure) =>
  errorCode === "PASSWORD_TOO_LONG" || errorCode === "PASSWORD_GUESSABLE";
