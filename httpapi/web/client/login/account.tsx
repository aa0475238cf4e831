import { Button } from "../parts/button";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { PasswordField } from "../parts/password";
import { translateMessage } from "../parts/validity";
import { go } from "../state/route";
import { text } from "../text";
import type { Failure } from "../wire/failure";
import { register } from "./entry";

/** The error messages for the fields of a new account, from a refused request. */
export function explainAccount({ status, message }: Failure): Values {
  const messages: Values = {};
  if (status === 409 && /email/i.test(message)) return { form: message };
  if (status === 409) return { username: text.start.nameTaken };
  if (status === 404) return { form: `${text.start.inviteInvalid}. ${text.start.inviteInvalidHint}` };
  if (status === 403) return { form: text.start.registrationClosed };
  for (const rule of message.split(". ")) {
    if (/only contain/.test(rule)) messages.username = text.start.nameShape;
    else if (/username/i.test(rule)) messages.username ??= translateMessage(rule);
    else if (/password/i.test(rule)) messages.password ??= translateMessage(rule);
  }
  return messages;
}

/** The fields for the name and the password of a new account. */
export const AccountFields = ({ errors }: { errors: Values }) => (
  <>
    <TextField
      name="username"
      label={text.start.username}
      hint={text.start.usernameHint}
      error={errors.username}
      autocomplete="username"
      autocapitalize="none"
      spellcheck={false}
      required
      minLength={3}
      maxLength={32}
      pattern="[A-Za-z0-9_\-]+"
      title={text.start.nameShape}
    />
    <PasswordField
      name="password"
      label={text.start.password}
      hint={text.start.passwordHint}
      error={errors.password}
      isNew
    />
  </>
);

/** The form for a new account. `code` is that of the invite; it is absent if everybody may create an account. */
export const NewAccount = ({ code, button }: { code?: string; button: string }) => {
  const submit = async ({ username = "", password = "" }: Values) => {
    // If the account existed before, the user still has to accept the invite. The page at this URL lets him do that.
    if ((await register(username.trim(), password, code)) || !code) go("/", { replace: true });
  };
  return (
    <Form submit={submit} explainFields={explainAccount}>
      {({ errors, busy }) => (
        <>
          <AccountFields errors={errors} />
          <Button type="submit" kind="primary" size="large" wide disabled={busy}>
            {button}
          </Button>
        </>
      )}
    </Form>
  );
};
