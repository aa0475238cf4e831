import { useState } from "preact/hooks";
import { Button } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Form } from "../parts/form";
import { formatDays } from "../parts/period";
import { toast, toastFailure, toastWithUndo } from "../parts/toast";
import { useRead } from "../parts/use-load";
import type { AdminUser } from "../sdk/types";
import { EraseMessages } from "../settings/erase";
import { confirmed } from "../settings/reauthenticate";
import { me } from "../state/me";
import { isServerOwner } from "../state/permission";
import { nameOf } from "../state/user";
import { text } from "../text";
import { command, read } from "../wire/connection";
import { restoreUser } from "./trashed-users";

interface Props {
  user: AdminUser;
  /**
   * Called with undefined if the account is deleted, or with the changed user while the server is still deleting his
   * messages.
   */
  onDelete: (user: AdminUser | undefined) => void;
  onRestore?: () => void;
  onClose: () => void;
}

/** Without a fresh login, an erasure waits in the trash. */
const eraseNow = (id: string) =>
  confirmed(() => command("user.purge", { id })).catch(() => toast(text.accountTrash.erasesLater));

/** The dialog that deletes an account. Owners can delete its messages as well. */
export function DeleteUser({ user, onDelete, onRestore, onClose }: Props) {
  const [deletesMessages, setDeletesMessages] = useState(false);
  const { id } = user;
  const days = useRead("settings", "trash.settings", {}).value?.days;
  const isFinal = deletesMessages || days === 0;
  const undo = () => restoreUser(id, nameOf(user)).then(onRestore, toastFailure);
  const submit = async () => {
    await command(deletesMessages ? "user.erase" : "user.delete", { id });
    const isInTrash =
      isServerOwner(me.value) && (await read("trash.accounts", {})).items.some((item) => item.id === id);
    if (isInTrash && deletesMessages) await eraseNow(id);
    else if (isInTrash) toastWithUndo(text.accountTrash.deleted(nameOf(user)), undo);
    onDelete(
      deletesMessages && !isInTrash ? { ...user, banned: true, deletingSince: new Date().toISOString() } : undefined,
    );
    onClose();
  };
  return (
    <Dialog title={text.instance.deleteUser(nameOf(user))} onClose={onClose}>
      <p>
        {text.accountTrash.deleteNote}{" "}
        {isFinal ? text.trash.permanent : days && text.accountTrash.undoNote(formatDays(days))}
      </p>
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
                {isFinal ? text.account.deleteForever : text.account.delete}
              </Button>
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
