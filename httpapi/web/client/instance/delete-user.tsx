import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Form } from "../parts/form";
import { EraseMessages } from "../settings/erase";
import { me } from "../state/me";
import { isServerOwner } from "../state/permission";
import { nameOf } from "../state/user";
import { text } from "../text";
import { command } from "../wire/connection";
import type { AdminUser } from "../wire/types";

interface Props {
  user: AdminUser;
  /**
   * Called with undefined if the account is deleted, or with the changed user while the server is still deleting his
   * messages.
   */
  onDelete: (user: AdminUser | undefined) => void;
  onClose: () => void;
}

/** The dialog that deletes an account. Owners can delete its messages as well. */
export function DeleteUser({ user, onDelete, onClose }: Props) {
  const [deletesMessages, setDeletesMessages] = useState(false);
  const { id } = user;
  const submit = async () => {
    await command(deletesMessages ? "user.erase" : "user.delete", { id });
    onDelete(deletesMessages ? { ...user, banned: true, deletingSince: new Date().toISOString() } : undefined);
    onClose();
  };
  return (
    <Dialog title={text.instance.deleteUser(nameOf(user))} onClose={onClose}>
      <p>{text.instance.deleteUserNote}</p>
      <Form submit={submit}>
        {({ busy }) => (
          <>
            {isServerOwner(me.value) ? (
              <EraseMessages value={deletesMessages} onChange={setDeletesMessages} />
            ) : (
              <p>{text.instance.deleteNote}</p>
            )}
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
