import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Form, type Values } from "../parts/form";
import { PasswordField } from "../parts/password";
import { refusedFieldsOf } from "../parts/validity";
import { text } from "../text";
import { explain } from "../text/failure";
import { texts } from "../text/settings";
import type { Failure } from "../wire/failure";
import { rest } from "../wire/rest";
import { Card } from "./card";
import * as css from "./card.module.css";

/** The page of a link that resets a forgotten password. */
export default function Reset() {
  const [done, setDone] = useState(false);
  const token = new URLSearchParams(location.search).get("token"); // the server removes it if it is used or expired
  const submit = async ({ newPassword = "" }: Values) => {
    await rest("POST", "/api/account/password-reset", { token, newPassword });
    setDone(true);
  };
  if (done || !token)
    return (
      <Card>
        <header>
          <h1>{done ? text.start.resetDone : texts.account.claimOver}</h1>
          <p class={css.lead}>{done ? text.start.resetDoneHint : texts.account.claimOverHint}</p>
        </header>
        {/* Loads the page again, because the reset has ended the login of this browser. */}
        <Button kind="primary" size="large" wide onClick={() => location.assign("/login")}>
          {text.start.login}
        </Button>
      </Card>
    );
  return (
    <Card>
      <header>
        <h1>{text.start.resetTitle}</h1>
        <p class={css.lead}>{text.start.resetLead}</p>
      </header>
      <Form submit={submit} explainFields={explainReset}>
        {({ errors, busy }) => (
          <>
            <PasswordField
              name="newPassword"
              label={texts.account.newPassword}
              hint={text.start.passwordHint}
              error={errors.newPassword}
              isNew
            />
            <Button type="submit" kind="primary" size="large" wide disabled={busy}>
              {texts.account.changePassword}
            </Button>
          </>
        )}
      </Form>
    </Card>
  );
}

function explainReset(failure: Failure): Values {
  if (failure.errorCode === "PASSWORD_TOO_LONG") return { newPassword: explain(failure) };
  return refusedFieldsOf(failure).token ? { form: text.start.resetOver } : {};
}
