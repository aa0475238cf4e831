import { useEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { EmailField } from "../parts/email-field";
import { Form, type Values } from "../parts/form";
import { emailText } from "../text/email";
import { start } from "../text/start";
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
        <h1>{sentTo ? emailText.forgotDone : emailText.forgotTitle}</h1>
        <p class={css.lead}>{sentTo ? emailText.forgotDoneLead(sentTo) : emailText.forgotLead}</p>
      </header>
      {!sentTo && (
        <Form submit={submit}>
          {({ errors, busy }) => (
            <>
              <EmailField label={emailText.address} error={errors.email} />
              <Button type="submit" kind="primary" size="large" wide disabled={busy}>
                {emailText.send}
              </Button>
            </>
          )}
        </Form>
      )}
      <Alternative question={emailText.remembered} answer={start.login} onClick={onBack} />
      {sentTo && <small class={css.note}>{emailText.forgotHelp}</small>}
    </Card>
  );
}
