import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Form, type Values } from "../parts/form";
import { phase } from "../state/me";
import { go } from "../state/route";
import { text } from "../text";
import { rest } from "../wire/rest";
import { Card } from "./card";
import * as css from "./card.module.css";
import { LoginForm } from "./login";

/** The page of a link that confirms an email address. Only the account's own session can use the link. */
export function ConfirmEmail() {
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
          <h1>{text.email.confirmTitle}</h1>
          <p class={css.lead}>{text.email.confirmLogin}</p>
        </header>
        <LoginForm />
      </Card>
    );
  return (
    <Card>
      <header aria-live="polite">
        <h1>{isDone ? text.email.confirmDone : text.email.confirmTitle}</h1>
        <p class={css.lead}>{isDone ? text.email.confirmDoneLead : text.email.confirmLead}</p>
      </header>
      <Form submit={submit} explainFields={(): Values => (token ? {} : { form: text.email.incomplete })}>
        {() => (
          <Button type="submit" kind="primary" size="large" wide>
            {isDone ? text.email.proceed : text.email.confirm}
          </Button>
        )}
      </Form>
    </Card>
  );
}
