import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { EmailField } from "../parts/email-field";
import { Form, FormActions, type Values } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import { Heading } from "../settings/heading";
import { PageHead } from "../settings/table";
import { emailLanguage, emailText } from "../text/email";
import { texts } from "../text/settings";
import { command } from "../wire/connection";
import type { EmailStatus, TestEmailResult } from "../wire/types";

/** The page on which owners see whether the server's emails go out. */
export function Email() {
  const status = useRead("settings", "email.status", {});
  return (
    <>
      <PageHead title={texts.instance.email} note={emailText.serverNote} />
      {status.value ? <Status {...status.value} /> : <LoadError of={status} />}
      {status.value?.server && <Test />}
    </>
  );
}

const Status = ({ server, from, deliveries: { sent, queued, failed, lastError } }: EmailStatus) =>
  server ? (
    <Rows>
      <Row title={emailText.server} hint={server} />
      <Row title={emailText.from} hint={from} />
      <Row title={emailText.recent} hint={emailText.counts(sent, queued, failed)} />
      {lastError && <Row title={emailText.lastError} hint={lastError} />}
    </Rows>
  ) : (
    <Rows>
      <Row title={emailText.off} hint={emailText.offHint} />
    </Rows>
  );

function Test() {
  const [result, setResult] = useState<TestEmailResult>();
  const send = async ({ email = "" }: Values) => {
    setResult(undefined);
    setResult(await command("email.test", { email, language: emailLanguage }));
  };
  return (
    <>
      <Heading>{emailText.test}</Heading>
      <Form submit={send}>
        {({ errors, busy }) => (
          <>
            <EmailField label={emailText.recipient} error={errors.email} />
            <FormActions>
              <Button type="submit" kind="primary" disabled={busy}>
                {busy ? emailText.sending : emailText.sendTest}
              </Button>
            </FormActions>
            <div role="status">
              <Rows>
                {result && (
                  <Row title={result.isAccepted ? emailText.accepted : emailText.failed} hint={result.answer} />
                )}
              </Rows>
            </div>
          </>
        )}
      </Form>
    </>
  );
}
