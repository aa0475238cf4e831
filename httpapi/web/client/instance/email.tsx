import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { openConfirm } from "../parts/confirm";
import { EmailField } from "../parts/email-field";
import { Form, FormActions, type Values } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import { Row, Rows } from "../parts/rows";
import { useRead } from "../parts/use-load";
import type { EmailStatus, TestEmailResult } from "../sdk/types";
import { Heading } from "../settings/heading";
import { confirmed } from "../settings/reauthenticate";
import { PageHead } from "../settings/table";
import { instance } from "../state/me";
import { text } from "../text";
import { command } from "../wire/connection";
import { EmailSettingsDialog } from "./email-settings";

/** The page on which owners set up email, and see whether it goes out. */
export function Email() {
  const status = useRead("settings", "email.status", {});
  return (
    <>
      <PageHead title={text.instance.email} note={text.email.serverNote} />
      {status.value ? <Status status={status.value} reload={() => status.retry()} /> : <LoadError of={status} />}
      {status.value?.server && <Test key={JSON.stringify(status.value.settings)} />}
    </>
  );
}

function Status({ status, reload }: { status: EmailStatus; reload: () => void }) {
  const { sent, queued, failed, lastError } = status.deliveries;
  const showChange = (passwordResetEnabled: boolean) => {
    instance.value &&= { ...instance.value, passwordResetEnabled };
    reload();
  };
  const edit = () => openDialog(EmailSettingsDialog, { status, onSaved: () => showChange(true) });
  const turnOff = () =>
    openConfirm({
      title: text.email.turnOffTitle,
      note: text.email.turnOffNote,
      button: text.email.turnOff,
      action: () => confirmed(() => command("email.deleteSettings", {})).then(() => showChange(false)),
    });
  if (!status.server)
    return (
      <Rows>
        <Row title={text.email.off} hint={text.email.offHint}>
          <Button kind="primary" onClick={edit}>
            {text.email.setUp}
          </Button>
        </Row>
      </Rows>
    );
  return (
    <Rows>
      {status.isSetByFlags ? (
        <Row title={text.email.byFlags} hint={text.email.byFlagsHint} />
      ) : (
        <Row title={text.email.on}>
          <Button onClick={turnOff}>{text.email.turnOff}</Button>
        </Row>
      )}
      <Row title={text.email.server} hint={status.server}>
        {!status.isSetByFlags && <Button onClick={edit}>{text.email.edit}</Button>}
      </Row>
      <Row title={text.email.from} hint={status.from} />
      <Row title={text.email.publicUrl} hint={status.publicUrl || status.settings?.publicUrl} />
      <Row
        title={text.email.recent}
        hint={[text.email.counts.sent(sent), text.email.counts.queued(queued), text.email.counts.failed(failed)].join(
          " · ",
        )}
      />
      {lastError && <Row title={text.email.lastError} hint={lastError} />}
    </Rows>
  );
}

function Test() {
  const [result, setResult] = useState<TestEmailResult>();
  const send = async ({ email = "" }: Values) => {
    setResult(undefined);
    setResult(await command("email.test", { email }));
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
