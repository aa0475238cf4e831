import { useEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { EmailField } from "../parts/email-field";
import { Form, type Values } from "../parts/form";
import { text } from "../text";
import { rest } from "../wire/rest";
import { Alternative, Card } from "./card";
import * as css from "./card.module.css";

/** Asks for the address to which the server sends a reset link. */
export function ForgotPassword({ onBack }: { onBack: () => void }) {
  const [sentTo, setSentTo] = useState("");
  // Browsers honor `autofocus` only once per page, and the login form has used it.
  useEffect(() => document.querySelector<HTMLElement>("input[name=email]")?.focus(), []);
  const submit = async ({ email = "" }: Values) => {
    await rest("POST", "/api/auth/forgot-password", { email });
    setSentTo(email.trim());
  };
  return (
    <Card>
      <header aria-live="polite">
        <h1>{sentTo ? text.email.forgotDone : text.email.forgotTitle}</h1>
        <p class={css.lead}>{sentTo ? text.email.forgotDoneLead(sentTo) : text.email.forgotLead}</p>
      </header>
      {!sentTo && (
        <Form submit={submit}>
          {({ errors, busy }) => (
            <>
              <EmailField label={text.email.address} error={errors.email} />
              <Button type="submit" kind="primary" size="large" wide disabled={busy}>
                {text.email.send}
              </Button>
            </>
          )}
        </Form>
      )}
      <Alternative question={text.email.remembered} answer={text.login.login} onClick={onBack} />
      {sentTo && <small class={css.note}>{text.email.forgotHelp}</small>}
    </Card>
  );
}
