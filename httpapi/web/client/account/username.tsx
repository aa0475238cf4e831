import { usernameAttributes } from "../login/username";
import { Button } from "../parts/button";
import { Dialog, SubmitActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form, type Values } from "../parts/form";
import { openDialog } from "../parts/open";
import { Row, Rows } from "../parts/rows";
import { toast } from "../parts/toast";
import type { Failure } from "../sdk/failure";
import { maxFormerUsernames, usernameReservationDays } from "../sdk/limits";
import { Heading } from "../settings/heading";
import { confirmed } from "../settings/reauthenticate";
import { me } from "../state/me";
import { text } from "../text";
import { explain } from "../text/failure";
import { quantity } from "../text/format";
import { command } from "../wire/connection";

export const UsernameSection = () => (
  <>
    <Heading note={text.account.usernameNote}>{text.login.username}</Heading>
    <Rows>
      <Row title={me.value?.username ?? ""}>
        <Button size="small" onClick={() => openDialog(ChangeUsername, {})}>
          {text.account.changeUsername}
        </Button>
      </Row>
    </Rows>
  </>
);

const explainUsername = (failure: Failure): Values =>
  failure.errorCode === "USERNAME_TAKEN" ? { username: explain(failure) } : {};

function ChangeUsername({ onClose }: { onClose: () => void }) {
  const save = async ({ username = "" }: Values) => {
    me.value = await confirmed(() => command("account.setUsername", { username }));
    toast(text.account.usernameChanged);
    onClose();
  };
  const period = quantity(usernameReservationDays, "day");
  return (
    <Dialog title={text.account.changeUsername} onClose={onClose}>
      <p>{text.account.usernameReservation({ count: maxFormerUsernames, period })}</p>
      <Form submit={save} explainFields={explainUsername}>
        {({ errors, busy }) => (
          <>
            <TextField
              {...usernameAttributes()}
              label={text.account.newUsername}
              error={errors.username}
              autocomplete="off"
            />
            <SubmitActions label={text.account.changeUsername} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}
