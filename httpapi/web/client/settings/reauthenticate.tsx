import { Dialog, SubmitActions } from "../parts/dialog";
import { Form, type Values } from "../parts/form";
import { PasswordField } from "../parts/password";
import { type PromptProps, prompt } from "../parts/prompt";
import type { Failure } from "../sdk/failure";
import type { Factors } from "../sdk/types";
import { me } from "../state/me";
import { text } from "../text";
import { explain } from "../text/failure";
import { command, read } from "../wire/connection";
import { signWithPasskey } from "./passkey";
import { PasskeyButton } from "./passkey-button";
import { ConfirmWithProvider } from "./sso";

/** Sends a request. If the server wants the user to reauthenticate, it asks them to, and sends the request again. */
export async function confirmed<T>(request: () => Promise<T>): Promise<T> {
  try {
    return await request();
  } catch (reason) {
    if ((reason as Failure).errorCode !== "REAUTHENTICATION_REQUIRED") throw reason;
  }
  const account = await read("account.factors", {});
  await prompt((props) => <Reauthenticate account={account} {...props} />);
  return request();
}

/** For a request that succeeds without a fresh login too, but then with a delay, such as a new owner's probation. */
export async function withFreshLogin<T>(request: () => Promise<T>): Promise<T> {
  const account = await read("account.factors", {});
  if (account.isLoginStale) await prompt((props) => <Reauthenticate account={account} {...props} />);
  return request();
}

function Reauthenticate({ account, onDone, onClose }: PromptProps<void> & { account: Factors }) {
  const withPasskey = async () => {
    const passkey = await signWithPasskey(await command("session.reauthChallenge", {}));
    await command("session.reauthenticate", { passkey });
    onDone();
  };
  const hasPasskey = account.passkeys.some(({ domain }) => domain === account.passkeyDomain);
  return (
    <Dialog title={text.factor.confirmTitle} onClose={onClose}>
      <p>{text.factor.confirmLead}</p>
      {hasPasskey && <PasskeyButton label={text.factor.usePasskey} action={withPasskey} />}
      <ConfirmWithProvider onConfirmed={onDone} isOnlyWay={!hasPasskey && !account.hasPassword} />
      {account.hasPassword && <WithPassword onDone={onDone} onClose={onClose} />}
    </Dialog>
  );
}

const explainPassword = (failure: Failure): Values =>
  failure.errorCode === "PASSWORD_INCORRECT" ? { password: explain(failure) } : {};

const WithPassword = ({ onDone, onClose }: PromptProps<void>) => (
  <Form
    submit={({ password }) => command("session.reauthenticate", { password }).then(() => onDone())}
    explainFields={explainPassword}
  >
    {({ errors, busy }) => (
      <>
        <PasswordField name="password" label={text.factor.password} error={errors.password} />
        {/* Tells password managers which account is meant. It comes second, because the dialog focuses its first input. */}
        <input hidden name="username" autocomplete="username" value={me.value?.username} readOnly />
        <SubmitActions label={text.factor.confirm} disabled={busy} onCancel={onClose} />
      </>
    )}
  </Form>
);
