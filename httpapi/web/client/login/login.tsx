import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { PasswordField } from "../parts/password";
import type { Failure } from "../sdk/failure";
import { instance, loginEnded } from "../state/me";
import { useLeaveForPublicPage } from "../state/public-page";
import { text } from "../text";
import { NewAccount } from "./account";
import { Alternative, Card } from "./card";
import * as css from "./card.module.css";
import { logInWithPassword } from "./finish";
import { ForgotPassword } from "./forgot-password";
import { PasskeyLogin } from "./passkey";
import { LocalLogin, ProviderLogin } from "./sso";

/** The login page. Where everybody may join, it also lets visitors create an account. */
export function Login() {
  const [creating, setCreating] = useState(false);
  const [resetting, setResetting] = useState(false);
  const { name = "", registrationMode, ssoRequired } = instance.value ?? {};
  if (useLeaveForPublicPage(!loginEnded.value)) return null;
  if (resetting) return <ForgotPassword onBack={() => setResetting(false)} />;
  if (creating)
    return (
      <Card>
        <h1>{text.login.register}</h1>
        <NewAccount button={text.login.register} />
        <Alternative question={text.login.toLogin} answer={text.login.login} onClick={() => setCreating(false)} />
      </Card>
    );
  return (
    <Card hasLanguagePicker>
      <header>
        <p class={css.by}>
          <bdi>{name}</bdi>
        </p>
        <h1>{loginEnded.value ? text.login.endedTitle : text.login.loginTitle}</h1>
        {loginEnded.value && <p class={css.lead}>{text.login.ended}</p>}
      </header>
      <LoginForm />
      {registrationMode === "OPEN" && !ssoRequired && (
        <Alternative question={text.login.toRegister} answer={text.login.register} onClick={() => setCreating(true)} />
      )}
      <small class={css.note}>
        {registrationMode === "INVITE_ONLY" && <p>{text.login.registerClosed}</p>}
        {ssoRequired ? null : instance.value?.passwordResetEnabled ? (
          <Alternative question={text.login.toReset} answer={text.login.reset} onClick={() => setResetting(true)} />
        ) : (
          <p>{text.login.forgot}</p>
        )}
      </small>
    </Card>
  );
}

const explainLogin = ({ status, errorCode }: Failure): Values =>
  status === 401 && errorCode !== "ACCOUNT_BANNED" ? { password: text.login.wrongLogin } : {};

/** All ways to log in. */
export const LoginForm = () => (
  <>
    <ProviderLogin />
    <LocalLogin>
      <PasswordLogin />
      <PasskeyLogin />
    </LocalLogin>
  </>
);

const PasswordLogin = () => (
  <Form
    submit={({ username = "", password = "" }) => logInWithPassword(username.trim(), password)}
    explainFields={explainLogin}
  >
    {({ errors, busy }) => (
      <>
        <TextField
          name="username"
          label={text.login.usernameOrEmail}
          error={errors.username}
          autocomplete="username"
          autocapitalize="none"
          spellcheck={false}
          required
          autofocus
        />
        <PasswordField name="password" label={text.login.password} error={errors.password} />
        <Button type="submit" kind="primary" size="large" wide disabled={busy}>
          {text.login.login}
        </Button>
      </>
    )}
  </Form>
);
