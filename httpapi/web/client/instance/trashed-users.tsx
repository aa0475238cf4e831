import { useState } from "preact/hooks";
import { detailsOf } from "../community/trash";
import { Button } from "../parts/button";
import { Dialog, DialogActions, SubmitActions } from "../parts/dialog";
import { Form } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { openDialog } from "../parts/open";
import * as page from "../parts/page.module.css";
import { Row, Rows } from "../parts/rows";
import { toast, toastFailure } from "../parts/toast";
import { usePages } from "../parts/use-pages";
import type { TrashItem } from "../sdk/types";
import { EraseMessages } from "../settings/erase";
import { confirmed, withFreshLogin } from "../settings/reauthenticate";
import { text } from "../text";
import { command, read } from "../wire/connection";

export async function restoreUser(id: string, name: string) {
  await withFreshLogin(() => command("user.restore", { id }));
  toast(text.trash.restored(name));
}

/** The deleted accounts that a server owner can restore. */
export function TrashedUsers() {
  const list = usePages<TrashItem>("users", "trash", async (continuationToken) => {
    const found = await read("trash.accounts", { continuationToken });
    return { rows: found.items, next: found.continuationToken };
  });
  const onDone = () => list.source.invalidate();
  const rows = list.rows ?? [];
  const secondOfEachDeleter = rows.filter((item) => rows.filter((row) => row.deletedBy === item.deletedBy)[1] === item);
  return (
    <div class={page.form}>
      <LoadError of={list.source} />
      {list.rows?.length === 0 && <p class={page.note}>{text.accountTrash.none}</p>}
      {secondOfEachDeleter.map((item) => (
        <Button key={item.id} onClick={() => openDialog(RestoreAll, { item, onDone })}>
          {restoreAllLabel(item)}
        </Button>
      ))}
      <Rows>
        {rows.map((item) => (
          <Row key={item.id} title={item.name} hint={detailsOf(item)}>
            <Button
              size="small"
              aria-label={text.trash.restoreItem(item.name)}
              onClick={() => restoreUser(item.id, item.name).then(onDone, toastFailure)}
            >
              {text.trash.restore}
            </Button>
            <Button
              size="small"
              aria-label={text.trash.purgeItem(item.name)}
              onClick={() => openDialog(Purge, { item, onDone })}
            >
              {text.trash.purge}
            </Button>
          </Row>
        ))}
      </Rows>
      {list.more && <Button onClick={list.more}>{text.common.more}</Button>}
    </div>
  );
}

const restoreAllLabel = ({ deletedBy }: TrashItem) => text.accountTrash.restoreAll(deletedBy ?? text.chat.deletedUser);

interface DialogProps {
  item: TrashItem;
  onDone: () => void;
  onClose: () => void;
}

const restoreAll = (id: string) => withFreshLogin(() => command("user.restore", { id, sameDeleter: true }));

const RestoreAll = ({ item, onDone, onClose }: DialogProps) => (
  <Dialog title={restoreAllLabel(item)} onClose={onClose}>
    <p>{text.accountTrash.restoreAllNote}</p>
    <Form submit={() => restoreAll(item.id).then(onDone).then(onClose)}>
      {({ busy }) => <SubmitActions label={text.trash.restore} disabled={busy} onCancel={onClose} />}
    </Form>
  </Dialog>
);

function Purge({ item: { id, name }, onDone, onClose }: DialogProps) {
  const [eraseMessages, setEraseMessages] = useState(false);
  const submit = async () => {
    await confirmed(() => command("user.purge", { id, eraseMessages }));
    onDone();
    onClose();
  };
  return (
    <Dialog title={text.trash.purgeTitle(name)} onClose={onClose}>
      <p>{text.accountTrash.purgeNote}</p>
      <Form submit={submit}>
        {({ busy }) => (
          <>
            <EraseMessages value={eraseMessages} onChange={setEraseMessages} />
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
