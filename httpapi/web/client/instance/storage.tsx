import { Pencil } from "lucide";
import { useState } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { TextField } from "../parts/field";
import { Form } from "../parts/form";
import { LoadError } from "../parts/load-error";
import { useRead } from "../parts/use-load";
import { usePages } from "../parts/use-pages";
import type { UserStorage } from "../sdk/types";
import { useEdit } from "../settings/edit";
import { Heading } from "../settings/heading";
import { PageHead, Table } from "../settings/table";
import * as css from "../settings/table.module.css";
import { mayOnServer } from "../state/permission";
import { text } from "../text";
import { bytes, gigabyte, percent } from "../text/format";
import { read } from "../wire/connection";
import { Shares } from "./shares";

/** The page that shows the used storage by file type and by user. */
export function Storage() {
  const usage = useRead("statistics", "storage.instance", {});
  const answer = usage.value;
  return (
    <>
      <PageHead
        title={text.instance.storage}
        note={
          answer &&
          (answer.totalFileCount === 0
            ? text.instance.emptyStorageNote(bytes(answer.server.diskFreeBytes))
            : text.instance.storageNote({
                count: answer.totalFileCount,
                used: bytes(answer.totalStorageUsedBytes),
                free: bytes(answer.server.diskFreeBytes),
              }))
        }
      />
      <LoadError of={usage} />
      {answer && <Shares types={answer.storageByType} whole={answer.totalStorageUsedBytes || 1} />}
      {mayOnServer("MANAGE_USER_STORAGE") && <UserList />}
    </>
  );
}

const perPage = 50;

function UserList() {
  const [editedUser, setEditedUser] = useState<UserStorage>();
  const users = usePages<UserStorage>("users", "", async (from = "0") => {
    const skip = Number(from);
    const page = await read("storage.list", { skip, take: perPage });
    const end = skip + page.users.length;
    return { rows: page.users, next: end < page.total ? String(end) : undefined };
  });
  return (
    <>
      <Heading note={text.instance.fullest}>{text.instance.users}</Heading>
      <Table {...users} none={text.instance.nobody}>
        {(user) => (
          <div key={user.userId} class={`${css.row} ${css.quotas}`}>
            <span class={css.name}>
              <b>{user.username}</b>
              <small>{text.instance.fileCount(user.fileCount)}</small>
            </span>
            <span class={`${css.end} ${css.wide}`}>{percent(user.percentUsed / 100)}</span>
            <span class={css.end}>
              {text.instance.usedOf({ used: bytes(user.usedBytes), quota: bytes(user.quotaBytes) })}
            </span>
            <IconButton
              icon={Pencil}
              label={text.instance.changeQuota(user.username)}
              onClick={() => setEditedUser(user)}
            />
          </div>
        )}
      </Table>
      {editedUser && (
        <QuotaDialog
          user={editedUser}
          onChange={(next) => users.change((row) => (row.userId === next.userId ? next : row))}
          onClose={() => setEditedUser(undefined)}
        />
      )}
    </>
  );
}

interface QuotaProps {
  user: UserStorage;
  onChange: (user: UserStorage) => void;
  onClose: () => void;
}

function QuotaDialog({ user: { userId, username, quotaBytes }, onChange, onClose }: QuotaProps) {
  const edit = useEdit({ quotaBytes });
  const shown = (quotaBytes / gigabyte).toFixed(1);
  const save = async ({ quota = "" }) => {
    if (quota !== shown)
      onChange(await edit("storage.quota", { userId }, { quotaBytes: Math.round(Number(quota) * gigabyte) }));
    onClose();
  };
  return (
    <Dialog title={text.instance.changeQuota(username)} onClose={onClose}>
      <Form submit={save}>
        {({ errors, busy }) => (
          <>
            <TextField
              name="quota"
              type="number"
              label={text.instance.room}
              hint={text.instance.roomHint}
              error={errors.quota ?? errors.quotaBytes}
              defaultValue={shown}
              end={text.instance.gigabytes}
              min={0}
              step="any"
              required
            />
            <DialogActions>
              <Button onClick={onClose}>{text.common.cancel}</Button>
              <Button type="submit" kind="primary" disabled={busy}>
                {text.common.save}
              </Button>
            </DialogActions>
          </>
        )}
      </Form>
    </Dialog>
  );
}
