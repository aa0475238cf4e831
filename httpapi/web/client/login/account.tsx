import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { PasswordField, refusesNewPassword } from "../parts/password";
import type { Failure } from "../sdk/failure";
import { maxDisplayName } from "../sdk/limits";
import { hasJustJoined } from "../state/joining";
import { instance } from "../state/me";
import { go, route } from "../state/route";
import { text } from "../text";
import { explain, explainRule } from "../text/failure";
import { destinationOf } from "./destination";
import { register } from "./entry";
import { ProviderLogin } from "./sso";
import { suggestUsername, usernameAttributes } from "./username";

/** The error messages for the fields of a new account, from a refused request to register or to set up the server. */
export function explainAccount(failure: Failure): Values {
  if (failure.errorCode === "USERNAME_TAKEN") return { username: explain(failure) };
  if (refusesNewPassword(failure)) return { password: explain(failure) };
  const messages: Values = {};
  for (const broken of failure.details.brokenRules ?? []) {
    const field = formFields[broken.field];
    if (field) messages[field] ??= broken.rule === "matches" ? text.login.nameShape : explainRule(broken);
  }
  return messages;
}

/** The names of the form's fields, by their names in the requests. */
const formFields: Record<string, string> = {
  username: "username",
  password: "password",
  adminUsername: "username",
  adminPassword: "password",
};

/** The field for a new username. It offers a valid one for a name such as "Mara López", which becomes the display name. */
function UsernameField({ errors }: { errors: Values }) {
  const [typed, setTyped] = useState("");
  const [number] = useState(() => 1000 + Math.floor(Math.random() * 9000));
  const [fixedErrors, setFixedErrors] = useState<Values>();
  const suggestion = suggestUsername(typed, number);
  const accept = (username: string, form: HTMLFormElement | null) => {
    const field = (name: string) => form?.elements.namedItem(name) as HTMLInputElement;
    field("username").value = username;
    if (!/.[@＠]/.test(typed)) field("displayName").value ||= typed.trim(); // an email address is private
    field("password").focus();
    setTyped(username);
    setFixedErrors(errors);
  };
  return (
    <>
      <TextField
        {...usernameAttributes()}
        label={text.login.username}
        error={errors === fixedErrors ? undefined : errors.username}
        autocomplete="username"
        onInput={(event) => setTyped(event.currentTarget.value)}
      />
      {suggestion && (
        <Button onClick={(event) => accept(suggestion, event.currentTarget.form)}>
          {text.login.useUsername(suggestion)}
        </Button>
      )}
    </>
  );
}

/** The fields for the names and the password of a new account. */
export const AccountFields = ({ errors }: { errors: Values }) => (
  <>
    <UsernameField errors={errors} />
    <TextField
      name="displayName"
      label={text.login.displayName}
      hint={text.login.displayNameHint}
      autocomplete="nickname"
      maxLength={maxDisplayName}
    />
    <PasswordField
      name="password"
      label={text.login.password}
      hint={text.login.passwordHint}
      error={errors.password}
      isNew
    />
  </>
);

interface Props {
  /** The code of the invite; it is absent if everybody may create an account. */
  code?: string;
  button: string;
}

/** All ways to create an account. */
export const NewAccount = (props: Props) => (
  <>
    <ProviderLogin inviteCode={props.code} />
    {!instance.value?.ssoRequired && <AccountWithPassword {...props} />}
  </>
);

const AccountWithPassword = ({ code, button }: Props) => {
  const submit = async ({ username = "", password = "", displayName }: Values) => {
    const destination = destinationOf() ?? "/";
    const isNew = await register(username.trim(), password, code, displayName);
    hasJustJoined.value = isNew;
    // If the account existed before, the user still has to accept the invite. The page at this URL lets him do that.
    if ((isNew || !code) && route.peek().at !== "app-login") go(destination, { replace: true });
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
