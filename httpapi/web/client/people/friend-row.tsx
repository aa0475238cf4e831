import { MessageCircle } from "lucide";
import { useState } from "preact/hooks";
import { Button, IconButton } from "../parts/button";
import { toastFailure } from "../parts/toast";
import { unblock } from "../state/block";
import { befriend, unfriend } from "../state/friend";
import { writeTo } from "../state/group";
import { isOnline } from "../state/presence";
import { nameOf, type User } from "../state/user";
import { text } from "../text";
import { ago } from "../text/format";
import { PersonRow } from "./person";
import { ProfileMenu } from "./profile-menu";

interface Props {
  user: User;
}

/** A friend, with a button that writes to him and a menu. */
export function FriendRow({ user }: Props) {
  const lastSeen = !isOnline(user.id) && user.lastSeen ? text.people.seen(ago(user.lastSeen)) : "";
  return (
    <PersonRow user={user} note={user.status || lastSeen}>
      <IconButton
        icon={MessageCircle}
        label={text.people.writeTo(nameOf(user))}
        onClick={() => writeTo([user.id]).catch(toastFailure)}
      />
      <ProfileMenu user={user} />
    </PersonRow>
  );
}

/** A person who has sent the user a friend request. */
export const ReceivedRow = ({ user }: Props) => (
  <PersonRow user={user}>
    <ActionButton kind="quiet" action={() => unfriend(user.id)}>
      {text.people.decline}
    </ActionButton>
    <ActionButton kind="primary" action={() => befriend(user.id)}>
      {text.people.accept}
    </ActionButton>
  </PersonRow>
);

/** A person to whom the user has sent a friend request. */
export const SentRow = ({ user }: Props) => (
  <PersonRow user={user}>
    <ActionButton kind="quiet" action={() => unfriend(user.id)}>
      {text.people.takeBack}
    </ActionButton>
  </PersonRow>
);

/** A person whom the user has blocked. */
export const BlockedRow = ({ user }: Props) => (
  <PersonRow user={user}>
    <ActionButton kind="quiet" action={() => unblock(user.id)}>
      {text.people.unblock}
    </ActionButton>
  </PersonRow>
);

interface ActionButtonProps {
  kind: "quiet" | "primary";
  action: () => Promise<void>;
  children: string;
}

/** A button that is disabled until its action is done. */
function ActionButton({ kind, action, children }: ActionButtonProps) {
  const [busy, setBusy] = useState(false);
  const press = () => {
    setBusy(true);
    action()
      .catch(toastFailure)
      .finally(() => setBusy(false));
  };
  return (
    <Button size="small" kind={kind} disabled={busy} onClick={press}>
      {children}
    </Button>
  );
}
