import { useState } from "preact/hooks";
import { type BanTerms, ServerBanDialog } from "../moderation/server-ban";
import { Button } from "../parts/button";
import { Dialog, SubmitActions } from "../parts/dialog";
import { Form } from "../parts/form";
import { openDialog } from "../parts/open";
import { Row, Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import type { AdminUser } from "../sdk/types";
import { withFreshLogin } from "../settings/reauthenticate";
import { nameOf } from "../state/user";
import { text } from "../text";
import { moment } from "../text/format";
import { command, read } from "../wire/connection";

interface Props {
  user: AdminUser;
  onChange: (user: AdminUser) => void;
}

/** The rows of an account's dialog that ban and unban it. */
export function UserBan({ user, onChange }: Props) {
  const { id, banned, banReason, restorableUntil } = user;
  // The reply has the profile from before the cleanup or its restoration.
  const reload = () => read("user.adminGet", { id }).then(onChange, toastFailure);
  const ban = (terms: BanTerms) => command("user.ban", { id, banned: true, ...terms }).then(reload);
  const unban = (restore?: true) =>
    withFreshLogin(() => command("user.ban", { id, banned: false, restore })).then(reload);
  const openBan = () =>
    openDialog(ServerBanDialog, {
      title: text.report.banTitle(nameOf(user)),
      button: text.report.banFromServer,
      note: text.report.banNote,
      userIds: banned ? [] : [id],
      cleansUp: banned,
      ban,
    });
  const openUnban = () =>
    restorableUntil ? openDialog(Unban, { name: nameOf(user), restorableUntil, unban }) : unban().catch(toastFailure);
  if (!banned)
    return (
      <Row title={text.report.banFromServer} hint={text.instance.banNote}>
        <Button size="small" onClick={openBan}>
          {text.serverBan.banUser}
        </Button>
      </Row>
    );
  return (
    <>
      <Row title={text.instance.isBanned} hint={banReason ?? undefined}>
        <Button size="small" onClick={openUnban}>
          {text.moderation.unban}
        </Button>
      </Row>
      <Row title={text.serverBan.change} hint={text.serverBan.changeHint}>
        <Button size="small" onClick={openBan}>
          {text.serverBan.changeButton}
        </Button>
      </Row>
    </>
  );
}

interface UnbanProps {
  name: string;
  restorableUntil: string;
  unban: (restore?: true) => Promise<unknown>;
  onClose: () => void;
}

function Unban({ name, restorableUntil, unban, onClose }: UnbanProps) {
  const [restores, setRestores] = useState(false);
  return (
    <Dialog title={text.serverBan.unbanTitle(name)} onClose={onClose}>
      <Form submit={() => unban(restores || undefined).then(onClose)}>
        {({ busy }) => (
          <>
            <Rows>
              <SwitchRow
                label={text.serverBan.restore}
                hint={text.serverBan.restoreHint(moment(restorableUntil))}
                checked={restores}
                onChange={setRestores}
              />
            </Rows>
            <SubmitActions label={text.moderation.unban} disabled={busy} onCancel={onClose} />
          </>
        )}
      </Form>
    </Dialog>
  );
}
