import { Download } from "lucide";
import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Form, type Values } from "../parts/form";
import { PasswordField } from "../parts/password";
import { Row, Rows } from "../parts/rows";
import { toastFailure } from "../parts/toast";
import type { Failure } from "../sdk/failure";
import { downloadArchive } from "../settings/download";
import { EraseMessages } from "../settings/erase";
import { confirmed } from "../settings/reauthenticate";
import { isApplicant } from "../state/application";
import { communities } from "../state/community";
import { me } from "../state/me";
import { text } from "../text";
import { explain } from "../text/failure";
import { OpenApplications } from "./applications";
import { deleteAccount, useHasPassword } from "./credentials";

/** The page on which the user downloads or deletes all his data. */
export function Data() {
  const [deleting, setDeleting] = useState(false);
  const hasPassword = useHasPassword().value ?? true;
  return (
    <Rows>
      {!isApplicant.value && <OpenApplications />}
      <Row title={text.account.exportTitle} hint={text.account.exportHint}>
        <Button icon={Download} onClick={() => download().catch(toastFailure)}>
          {text.account.export}
        </Button>
      </Row>
      <Row title={text.account.deleteTitle} hint={text.account.deleteHint}>
        <Button onClick={() => setDeleting(true)}>{text.account.delete}</Button>
      </Row>
      {deleting && <DeleteDialog hasPassword={hasPassword} onClose={() => setDeleting(false)} />}
    </Rows>
  );
}

const download = () => downloadArchive("/api/account/export", "rookery-export.zip");

function DeleteDialog({ hasPassword, onClose }: { hasPassword: boolean; onClose: () => void }) {
  const [deletesMessages, setDeletesMessages] = useState(false);
  return (
    <Dialog title={text.account.deleteTitle} onClose={onClose}>
      <p>{text.account.deleteWarning}</p>
      {communities.value
        ?.filter(({ ownerId }) => ownerId === me.value?.id)
        .map(({ id, name }) => (
          <p key={id}>{text.owner.leavingNote(name)}</p>
        ))}
      <Form
        submit={({ password = "" }) => confirmed(() => deleteAccount(password, deletesMessages))}
        explainFields={explainDelete}
      >
        {({ errors, busy }) => (
          <>
            <EraseMessages value={deletesMessages} onChange={setDeletesMessages} />
            {hasPassword && <PasswordField name="password" label={text.login.password} error={errors.password} />}
            <DialogActions>
              <Button onClick={onClose}>{text.common.cancel}</Button>
              <Button type="submit" kind="danger" disabled={busy}>
                {text.account.deleteForever}
              </Button>
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}

const explainDelete = (failure: Failure): Values =>
  failure.errorCode === "PASSWORD_INCORRECT" ? { password: explain(failure) } : {};
