import { signal } from "@preact/signals";
import { Button } from "../parts/button";
import { Form, type Values } from "../parts/form";
import { PasswordField, refusesNewPassword } from "../parts/password";
import { refusedFieldsOf } from "../parts/validity";
import type { Failure } from "../sdk/failure";
import { text } from "../text";
import { explain } from "../text/failure";
import { rest } from "../wire/rest";
import { Card } from "./card";
import * as css from "./card.module.css";

/** It outlasts the component: the reset ends the login of this browser, which then shows the page anew. */
const isDone = signal(false);

/** The page of a link that resets a forgotten password. */
export function Reset() {
  const done = isDone.value;
  const token = new URLSearchParams(location.search).get("token"); // the server removes it if it is used or expired
  const submit = async ({ newPassword = "" }: Values) => {
    await rest("POST", "/api/account/password-reset", { token, newPassword });
    isDone.value = true;
  };
  if (done || !token)
    return (
      <Card>
        <header>
          <h1>{done ? text.login.resetDone : text.account.claimOver}</h1>
          <p class={css.lead}>{done ? text.login.resetDoneHint : text.account.claimOverHint}</p>
        </header>
        {/* Loads the page again, because the reset has ended the login of this browser. */}
        <Button kind="primary" size="large" wide onClick={() => location.assign("/login?password")}>
          {text.login.login}
        </Button>
      </Card>
    );
  return (
    <Card>
      <header>
        <h1>{text.login.resetTitle}</h1>
        <p class={css.lead}>{text.login.resetLead}</p>
      </header>
      <Form submit={submit} explainFields={explainReset}>
        {({ errors, busy }) => (
          <>
            <PasswordField
              name="newPassword"
              label={text.account.newPassword}
              hint={text.login.passwordHint}
              error={errors.newPassword}
              isNew
            />
            <Button type="submit" kind="primary" size="large" wide disabled={busy}>
              {text.account.changePassword}
            </Button>
          </>
        )}
      </Form>
    </Card>
  );
}

function explainReset(failure: Failure): Values {
  if (refusesNewPassword(failure)) return { newPassword: explain(failure) };
  return refusedFieldsOf(failure).token ? { form: text.login.resetOver } : {};
}
