import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Form, type Values } from "../parts/form";
import { phase } from "../state/me";
import { go } from "../state/route";
import { emailText } from "../text/email";
import { rest } from "../wire/rest";
import { Card } from "./card";
import * as css from "./card.module.css";
import { LoginForm } from "./login";

/** The page of a link that confirms an email address. Only the account's own session can use the link. */
export default function ConfirmEmail() {
  const [isDone, setDone] = useState(false);
  const token = new URLSearchParams(location.search).get("token");
  const submit = async () => {
    if (isDone) return go("/", { replace: true });
    await rest("POST", "/api/account/email/confirm", { token });
    setDone(true);
  };
  if (phase.value !== "in")
    return (
      <Card>
        <header>
          <h1>{emailText.confirmTitle}</h1>
          <p class={css.lead}>{emailText.confirmLogin}</p>
        </header>
        <LoginForm />
      </Card>
    );
  return (
    <Card>
      <header aria-live="polite">
        <h1>{isDone ? emailText.confirmDone : emailText.confirmTitle}</h1>
        <p class={css.lead}>{isDone ? emailText.confirmDoneLead : emailText.confirmLead}</p>
      </header>
      <Form submit={submit} explainFields={(): Values => (token ? {} : { form: emailText.incomplete })}>
        {() => (
          <Button type="submit" kind="primary" size="large" wide>
            {isDone ? emailText.proceed : emailText.confirm}
          </Button>
        )}
      </Form>
    </Card>
  );
}
