import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { EmailField } from "../parts/email-field";
import { Form, FormActions, type Values } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { Row, Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import { Heading } from "../settings/heading";
import { PageHead } from "../settings/table";
import { text } from "../text";
import { command } from "../wire/connection";
import type { EmailStatus, TestEmailResult } from "../wire/types";

/** The page on which owners see whether the server's emails go out. */
export function Email() {
  const status = useRead("settings", "email.status", {});
  return (
    <>
      <PageHead title={text.instance.email} note={text.email.serverNote} />
      {status.value ? <Status {...status.value} /> : <LoadError of={status} />}
      {status.value?.server && <Test />}
    </>
  );
}

const Status = ({ server, from, deliveries: { sent, queued, failed, lastError } }: EmailStatus) =>
  server ? (
    <Rows>
      <Row title={text.email.server} hint={server} />
      <Row title={text.email.from} hint={from} />
      <Row title={text.email.recent} hint={text.email.counts(sent, queued, failed)} />
      {lastError && <Row title={text.email.lastError} hint={lastError} />}
    </Rows>
  ) : (
    <Rows>
      <Row title={text.email.off} hint={text.email.offHint} />
    </Rows>
  );

function Test() {
  const [result, setResult] = useState<TestEmailResult>();
  const send = async ({ email = "" }: Values) => {
    setResult(undefined);
    setResult(await command("email.test", { email, language: text.language.ofServer }));
  };
  return (
    <>
      <Heading>{text.email.test}</Heading>
      <Form submit={send}>
        {({ errors, busy }) => (
          <>
            <EmailField label={text.email.recipient} error={errors.email} />
            <FormActions>
              <Button type="submit" kind="primary" disabled={busy}>
                {busy ? text.email.sending : text.email.sendTest}
              </Button>
            </FormActions>
            <div role="status">
              <Rows>
                {result && (
                  <Row title={result.isAccepted ? text.email.accepted : text.email.failed} hint={result.answer} />
                )}
              </Rows>
            </div>
          </>
        )}
      </Form>
    </>
  );
}
