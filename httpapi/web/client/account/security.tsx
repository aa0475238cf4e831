import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Form, FormActions, type Values } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { PasswordField, refusesNewPassword } from "../parts/password";
import { Row, Rows } from "../parts/rows";
import { toast, toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import type { Failure } from "../sdk/failure";
import type { Session } from "../sdk/types";
import { Heading } from "../settings/heading";
import { OwnLinkEvents } from "../settings/link-events";
import { requestLogout } from "../settings/logout";
import { confirmed } from "../settings/reauthenticate";
import { me, needsFactor } from "../state/me";
import { text } from "../text";
import { explain } from "../text/failure";
import { ago } from "../text/format";
import { rest } from "../wire/rest";
import { changePassword, useHasPassword } from "./credentials";
import { EmailSection } from "./email";
import { SecondFactors } from "./factors";
import * as css from "./security.module.css";
import { LinkedAccounts } from "./sso";
import { UsernameSection } from "./username";

/** The page on which users choose how they log in, and log out other devices. */
export function Security() {
  const [devicesVersion, setDevicesVersion] = useState(0);
  const reloadDevices = () => setDevicesVersion((version) => version + 1);
  const [factorsComeFirst] = useState(needsFactor.peek()); // keeps the order after the setup
  const factors = <SecondFactors onChanged={reloadDevices} />;
  return (
    <>
      <OwnLinkEvents />
      {factorsComeFirst && factors}
      <UsernameSection />
      <EmailSection />
      <PasswordForm onChanged={reloadDevices} />
      {!factorsComeFirst && factors}
      <LinkedAccounts />
      <Devices key={devicesVersion} />
    </>
  );
}

function explainPassword(failure: Failure): Values {
  if (failure.errorCode === "PASSWORD_INCORRECT") return { currentPassword: explain(failure) };
  return refusesNewPassword(failure) ? { newPassword: explain(failure) } : {};
}

function PasswordForm({ onChanged }: { onChanged: () => void }) {
  const [formKey, setFormKey] = useState(0); // a new key empties the form after each change
  const passwordState = useHasPassword();
  const hasPassword = passwordState.value ?? true;
  const submit = async ({ currentPassword = "", newPassword = "" }: Values) => {
    await confirmed(() => changePassword(currentPassword, newPassword));
    passwordState.set(true);
    setFormKey(formKey + 1);
    toast(hasPassword ? text.account.passwordChanged : text.sso.passwordSet);
    onChanged();
  };
  return (
    <>
      <Heading note={hasPassword ? text.account.passwordNote : text.sso.noPassword}>{text.account.password}</Heading>
      <Form key={formKey} submit={submit} explainFields={explainPassword}>
        {({ errors, busy }) => (
          <>
            {/* Shows password managers for which account the password changes. */}
            <input hidden name="username" autocomplete="username" value={me.value?.username} readOnly />
            <div class={css.passwords}>
              {hasPassword && (
                <PasswordField
                  name="currentPassword"
                  label={text.account.currentPassword}
                  error={errors.currentPassword}
                />
              )}
              <PasswordField
                name="newPassword"
                label={text.account.newPassword}
                hint={text.login.passwordHint}
                error={errors.newPassword}
                isNew
              />
            </div>
            <FormActions>
              <Button type="submit" disabled={busy}>
                {hasPassword ? text.account.changePassword : text.sso.setPassword}
              </Button>
            </FormActions>
          </>
        )}
      </Form>
    </>
  );
}

// Sent by REST, because the cookie informs the server which login is the current one.
const listSessions = () => rest<Session[]>("GET", "/api/auth/sessions");

function Devices() {
  const list = useLoad("sessions", "", listSessions);
  const sessions = list.value;
  /** Ends a login or, without an id, all others. */
  const endLogin = (id = "") =>
    rest("DELETE", `/api/auth/sessions/${id}`.replace(/\/$/, "")).then(() => list.reload(), toastFailure);
  const others = sessions?.filter(({ isCurrent }) => !isCurrent) ?? [];
  return (
    <>
      <Heading note={text.account.devicesNote}>{text.account.devices}</Heading>
      <LoadError of={list} />
      {sessions && (
        <Rows>
          {[...sessions.filter(({ isCurrent }) => isCurrent), ...others].map((session) => (
            <Row
              key={session.id}
              title={translateDevice(session.deviceName)}
              hint={[session.isCurrent ? text.account.thisDevice : ago(session.lastUsedAt), session.ipAddress]
                .filter(Boolean)
                .join(" · ")}
            >
              <Button size="small" onClick={() => (session.isCurrent ? requestLogout() : endLogin(session.id))}>
                {text.account.logOut}
              </Button>
            </Row>
          ))}
        </Rows>
      )}
      {others.length > 1 && (
        <p class={css.all}>
          <Button onClick={() => endLogin()}>{text.account.logOutOthers}</Button>
        </p>
      )}
    </>
  );
}

/** The server names devices in English: "Firefox on Linux". An app can choose any other name. */
function translateDevice(name: string) {
  if (name === "Unknown Device" || name === "Browser") return text.account.unknownDevice;
  const [, browser, system] = name.match(/^(.+) on (Windows|macOS|Linux|Chrome OS|Android|iPhone|iPad|iOS\S*)$/) ?? [];
  if (browser === "Browser" && system) return system;
  return browser && system ? text.account.deviceName({ browser, system }) : name;
}
