import { useState } from "preact/hooks";
import { EvasionHint } from "../moderation/evasion-hint";
import { mayRemoveImages, RemoveProfileImages } from "../moderation/profile-image";
import { Avatar } from "../parts/avatar";
import { Button } from "../parts/button";
import { CopyField } from "../parts/copy-field";
import { Dialog } from "../parts/dialog";
import { Row, Rows } from "../parts/rows";
import { SwitchRow } from "../parts/switch";
import { toastFailure } from "../parts/toast";
import { Placeholder } from "../people/placeholder";
import type { AdminUser, ResetLink } from "../sdk/types";
import { Confirm } from "../settings/confirm";
import { LinkEventsOf } from "../settings/link-events";
import { withFreshLogin } from "../settings/reauthenticate";
import { UserRoles } from "../settings/user-roles";
import { me } from "../state/me";
import { isServerOwner, mayOnServer } from "../state/permission";
import { nameOf } from "../state/user";
import { text } from "../text";
import { date, moment } from "../text/format";
import { command } from "../wire/connection";
import { rest } from "../wire/rest";
import { DeleteUser } from "./delete-user";
import { UserFactors } from "./factors";
import * as css from "./user.module.css";
import { UserBan } from "./user-ban";

interface Props {
  user: AdminUser;
  /** Called with the changed user, or with undefined after he was deleted. */
  onChange: (user: AdminUser | undefined) => void;
  onClose: () => void;
}

/** The dialog in which administrators manage an account. */
export function UserDialog({ user, onChange, onRestore, onClose }: Props & { onRestore?: () => void }) {
  const [deleting, setDeleting] = useState(false);
  const [changingOwner, setChangingOwner] = useState(false);
  const { id } = user;
  const name = nameOf(user);
  const hasLogin = !user.placeholder && !user.bot;
  const own = id === me.value?.id;
  const isOwner = isServerOwner(me.value);
  if (deleting)
    return <DeleteUser user={user} onDelete={onChange} onRestore={onRestore} onClose={() => setDeleting(false)} />;
  if (changingOwner) return <ConfirmOwner user={user} onChange={onChange} onClose={() => setChangingOwner(false)} />;
  return (
    <Dialog title={name} onClose={onClose}>
      <header class={css.person}>
        <Avatar user={user} size="large" />
        <dl>
          <dt>{hasLogin ? text.instance.logsInAs : text.instance.name}</dt>
          <dd>{user.username}</dd>
          {user.formerUsernames && (
            <>
              <dt>{text.report.formerUsernames}</dt>
              <dd>{user.formerUsernames.join(", ")}</dd>
            </>
          )}
          {user.email && (
            <>
              <dt>{text.instance.email}</dt>
              <dd dir="auto">{user.email}</dd>
            </>
          )}
          <dt>{text.instance.since}</dt>
          <dd>{date(user.createdAt)}</dd>
          {user.deletingSince && (
            <>
              <dt>{text.instance.isDeleting}</dt>
              <dd>{moment(user.deletingSince)}</dd>
            </>
          )}
          {user.bannedAt && (
            <>
              <dt>{text.instance.isBanned}</dt>
              <dd>{moment(user.bannedAt)}</dd>
            </>
          )}
        </dl>
      </header>
      <EvasionHint userId={id} />
      {user.placeholder && <Placeholder user={user} />}
      <Rows>
        {isOwner && hasLogin && (
          <SwitchRow
            label={text.instance.isOwner}
            hint={text.instance.ownerNote}
            checked={isServerOwner(user)}
            onChange={() => setChangingOwner(true)}
          />
        )}
        {!isServerOwner(user) && hasLogin && mayOnServer("UPDATE_USER") && mayOnServer("READ_INSTANCE_SETTINGS") && (
          <UserRoles user={id} />
        )}
        {mayRemoveImages(user) && (
          <Row title={text.quarantine.images}>
            <RemoveProfileImages user={user} onRemoved={(field) => onChange({ ...user, [field]: null })} />
          </Row>
        )}
        {mayOnServer("UPDATE_USER") && !own && hasLogin && (isOwner || !isServerOwner(user)) && (
          <>
            <Reset user={id} />
            <UserFactors id={id} name={name} />
          </>
        )}
        {mayOnServer("BAN_USER") && !own && !user.placeholder && !isServerOwner(user) && !user.deletingSince && (
          <UserBan user={user} onChange={onChange} />
        )}
        {mayOnServer("DELETE_USER") && !own && !isServerOwner(user) && !user.deletingSince && (
          <Row title={text.instance.delete} hint={text.instance.deleteNote}>
            <Button size="small" onClick={() => setDeleting(true)}>
              {text.common.delete}
            </Button>
          </Row>
        )}
      </Rows>
      {isOwner && <LinkEventsOf user={id} />}
    </Dialog>
  );
}

/** Asks before a user becomes an owner, or stops being one. */
function ConfirmOwner({ user, onChange, onClose }: Props) {
  const isOwner = isServerOwner(user);
  const { title, note, button } = isOwner ? text.instance.removeOwner : text.instance.makeOwner;
  // Not over the socket, which closes if a demotion makes the server replace its keys.
  const change = () =>
    rest<AdminUser>("PATCH", `/api/users/admin/${user.id}/role`, { role: isOwner ? "USER" : "OWNER" }).then(onChange);
  return (
    <Confirm title={title(nameOf(user))} button={button} action={() => withFreshLogin(change)} onClose={onClose}>
      {note}
    </Confirm>
  );
}

/** Creates a link with which a user who has forgotten his password can set a new one. */
function Reset({ user }: { user: string }) {
  const [link, setLink] = useState<ResetLink>();
  const make = () => withFreshLogin(() => command("account.resetLink", { id: user })).then(setLink, toastFailure);
  if (link)
    return (
      <div class={css.link}>
        <CopyField
          label={text.instance.resetLink}
          hint={text.instance.resetUntil(moment(link.expiresAt))}
          value={new URL(link.url, location.origin).href}
        />
      </div>
    );
  return (
    <Row title={text.instance.forgotten} hint={text.instance.resetNote}>
      <Button size="small" onClick={make}>
        {text.instance.makeLink}
      </Button>
    </Row>
  );
}
