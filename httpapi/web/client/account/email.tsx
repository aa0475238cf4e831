import { useEffect, useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, SubmitActions } from "../parts/dialog";
import { EmailField } from "../parts/email-field";
import { Form } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { RowButtons } from "../parts/row-buttons";
import { Row, Rows } from "../parts/rows";
import { toast, toastFailure } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { AccountEmail } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { Heading } from "../settings/heading";
import { confirmed } from "../settings/reauthenticate";
import { instance } from "../state/me";
import { text } from "../text";
import { command } from "../wire/connection";

const pendingCheckMs = 3000;

const serverSendsEmail = () => !!instance.value?.passwordResetEnabled;

/** The user's email address. On a server without email, it only lets the user remove an address. */
export function EmailSection() {
  const source = useRead("settings", "email.get", {});
  const email = source.value;
  const awaitsLink = !!email?.pendingAddress && !email.wasRefused;
  useEffect(() => {
    if (!awaitsLink) return;
    const timer = setInterval(() => document.hidden || source.reload(), pendingCheckMs); // the link opens elsewhere
    return () => clearInterval(timer);
  }, [awaitsLink]);
  if (!serverSendsEmail() && !email?.address) return null;
  return (
    <>
      <Heading note={serverSendsEmail() ? text.email.note : text.email.off}>{text.email.address}</Heading>
      <LoadError of={source} />
      {email && <Addresses email={email} onChange={(changed) => source.set(changed)} />}
    </>
  );
}

function Addresses({ email, onChange }: { email: AccountEmail; onChange: (changed: AccountEmail) => void }) {
  const [dialog, setDialog] = useState<"change" | "remove">();
  const close = () => setDialog(undefined);
  const { address, isConfirmed, pendingAddress } = email;
  const changeTitle = address ? text.email.change : text.email.add;
  const sendLink = async (to: string) => {
    onChange(await confirmed(() => command("email.set", { email: to })));
    toast(text.email.sent);
  };
  return (
    <>
      <Rows>
        <Row
          title={address ?? (pendingAddress ? text.email.noneConfirmed : text.email.none)}
          hint={address && (isConfirmed ? text.email.confirmed : text.email.unconfirmed)}
        >
          <RowButtons>
            {serverSendsEmail() && address && !isConfirmed && !pendingAddress && (
              <Button size="small" onClick={() => sendLink(address).catch(toastFailure)}>
                {text.email.send}
              </Button>
            )}
            {serverSendsEmail() && (
              <Button size="small" onClick={() => setDialog("change")}>
                {changeTitle}
              </Button>
            )}
            {address && (
              <Button size="small" onClick={() => setDialog("remove")}>
                {text.email.remove}
              </Button>
            )}
          </RowButtons>
        </Row>
        {pendingAddress && (
          <Row title={pendingAddress} hint={email.wasRefused ? text.email.refused : text.email.pending}>
            <RowButtons>
              <Button size="small" onClick={() => sendLink(pendingAddress).catch(toastFailure)}>
                {text.email.resend}
              </Button>
              <Button size="small" onClick={() => command("email.cancel", {}).then(onChange, toastFailure)}>
                {text.common.cancel}
              </Button>
            </RowButtons>
          </Row>
        )}
      </Rows>
      {dialog === "change" && <AddressDialog title={changeTitle} sendLink={sendLink} onClose={close} />}
      {dialog === "remove" && (
        <Confirm
          title={text.email.removeTitle}
          button={text.email.remove}
          action={() => confirmed(() => command("email.remove", {})).then(onChange)}
          onClose={close}
        >
          {text.email.removeNote}
        </Confirm>
      )}
    </>
  );
}

interface DialogProps {
  title: string;
  sendLink: (to: string) => Promise<void>;
  onClose: () => void;
}

const AddressDialog = ({ title, sendLink, onClose }: DialogProps) => (
  <Dialog title={title} onClose={onClose}>
    <Form submit={({ email = "" }) => sendLink(email).then(onClose)}>
      {({ errors, busy }) => (
        <>
          <EmailField label={text.email.address} hint={text.email.changeHint} error={errors.email} />
          <SubmitActions label={text.email.send} disabled={busy} onCancel={onClose} />
        </>
      )}
    </Form>
  </Dialog>
);
