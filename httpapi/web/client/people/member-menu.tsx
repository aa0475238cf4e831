import { MessageCircle, UserPlus, UserRound } from "lucide";
import { Menu, MenuItem } from "../parts/menu";
import type { MenuProps } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { isBlocked } from "../state/block";
import { relationTo } from "../state/friend";
import { writeTo } from "../state/group";
import { me } from "../state/me";
import { nameIn } from "../state/nickname";
import { drawer } from "../state/panel";
import { showProfile } from "../state/profile";
import { userOf } from "../state/user";
import { text } from "../text";
import { askToBeFriends } from "./profile-actions";
import { ProfileItems } from "./profile-menu";

interface Props extends MenuProps {
  userId: string;
  communityId?: string;
}

/** The context menu of a user, wherever the name stands. */
export function MemberMenu({ userId, communityId, ...menu }: Props) {
  const user = userOf(userId);
  if (!user) return null;
  const isReachable = userId !== me.value?.id && !user.placeholder && !isBlocked(userId);
  const relation = relationTo(userId);
  const viewProfile = () => {
    drawer.value = false; // it would cover the card
    showProfile(userId, menu.anchor, communityId);
  };
  return (
    <Menu label={nameIn(communityId, user)} titled {...menu}>
      <MenuItem icon={UserRound} onClick={viewProfile}>
        {text.people.viewProfile}
      </MenuItem>
      {isReachable && (
        <MenuItem icon={MessageCircle} onClick={() => writeTo([userId]).catch(toastFailure)}>
          {text.people.write}
        </MenuItem>
      )}
      {isReachable && !user.bot && (relation === "none" || relation === "received") && (
        <MenuItem icon={UserPlus} onClick={() => askToBeFriends(userId)}>
          {relation === "none" ? text.people.addFriend : text.people.acceptFriend}
        </MenuItem>
      )}
      <ProfileItems user={user} community={communityId} />
    </Menu>
  );
}
