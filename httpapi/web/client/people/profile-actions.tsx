import { Clock, MessageCircle, UserCheck, UserPlus } from "lucide";
import { CallButton } from "../call/start";
import { Button } from "../parts/button";
import { Icon } from "../parts/icon";
import { toast, toastFailure } from "../parts/toast";
import { isBlocked, unblock } from "../state/block";
import { befriend, relationTo, unfriend } from "../state/friend";
import { conversationWith, writeTo } from "../state/group";
import { me } from "../state/me";
import { go } from "../state/route";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";
import * as css from "./profile-actions.module.css";

/** The buttons of a profile card. `user` is the id of the person. */
export function ProfileActions({ user }: { user: string }) {
  if (user === me.value?.id)
    return (
      <div class={css.actions}>
        <Button onClick={() => go("/settings/profile")}>{text.people.thisIsYou}</Button>
      </div>
    );
  if (isBlocked(user))
    return (
      <div class={css.actions}>
        <Button onClick={() => unblock(user).catch(toastFailure)}>{text.people.unblock}</Button>
      </div>
    );
  const conversation = conversationWith(user);
  const isPerson = !userOf(user)?.bot;
  return (
    <div class={css.actions}>
      <Button kind="primary" icon={MessageCircle} onClick={() => writeTo([user]).catch(toastFailure)}>
        {text.people.write}
      </Button>
      {conversation && isPerson && <CallButton groupId={conversation.id} />}
      {isPerson && <FriendButton user={user} />}
    </div>
  );
}

/** Sends a friend request, or accepts the one that the other user has sent. */
export const askToBeFriends = (user: string) =>
  befriend(user).then(() => {
    if (relationTo(user) === "sent") toast(text.people.requestSent(nameOf(userOf(user))));
  }, toastFailure);

/** The button that sends, accepts or withdraws a friend request. For friends it is only an icon. */
function FriendButton({ user }: { user: string }) {
  const ask = () => askToBeFriends(user);
  switch (relationTo(user)) {
    case "none":
      return <IconOnlyButton icon={UserPlus} label={text.people.addFriend} onClick={ask} />;
    case "received":
      return (
        <Button icon={UserPlus} onClick={ask}>
          {text.people.acceptFriend}
        </Button>
      );
    case "sent":
      return (
        <IconOnlyButton
          icon={Clock}
          label={text.people.cancelRequest}
          onClick={() => unfriend(user).catch(toastFailure)}
        />
      );
    case "friends":
      return (
        <span class={css.friends} title={text.people.areFriends}>
          <Icon of={UserCheck} />
          <span class="hidden">{text.people.areFriends}</span>
        </span>
      );
  }
}

const IconOnlyButton = ({ icon, label, onClick }: { icon: typeof UserPlus; label: string; onClick: () => void }) => (
  <Button aria-label={label} title={label} onClick={onClick}>
    <Icon of={icon} />
  </Button>
);
