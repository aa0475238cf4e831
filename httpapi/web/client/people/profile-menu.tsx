import { Ban, Ellipsis, Flag, UserMinus } from "lucide";
import { useState } from "preact/hooks";
import { CommandSubmenu } from "../command/menu";
import { ManageMemberItems, ModerateSubmenu } from "../moderation/moderate";
import { ReportDialog } from "../moderation/report-dialog";
import { IconButton } from "../parts/button";
import { CopyId } from "../parts/copy-id";
import { Menu, MenuItem } from "../parts/menu";
import { openDialog } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { isBlocked, unblock } from "../state/block";
import { relationTo, unfriend } from "../state/friend";
import { me } from "../state/me";
import { route } from "../state/route";
import type { User } from "../state/user";
import { text } from "../text";
import { BlockDialog } from "./block-dialog";

interface Props {
  user: User;
  community?: string;
}

/** The button with the menu of less frequent actions. The menu is its sibling, so that a card around it stays open. */
export function ProfileMenu(props: Props) {
  const [anchor, setAnchor] = useState<Element>();
  const close = () => setAnchor(undefined);
  return (
    <span>
      <IconButton
        icon={Ellipsis}
        label={text.people.more}
        aria-haspopup="menu"
        aria-expanded={!!anchor}
        onClick={(event) => setAnchor(event.currentTarget)}
      />
      {anchor && (
        <Menu anchor={anchor} label={text.people.more} onClose={close}>
          <ProfileItems {...props} onDone={close} />
        </Menu>
      )}
    </span>
  );
}

/** The less frequent actions: the commands of bots, ending the friendship, blocking and moderation. */
export const ProfileItems = ({ user, community, onDone }: Props & { onDone?: () => void }) => (
  <>
    <UserCommands userId={user.id} onDone={onDone} />
    <CopyId kind="user" id={user.id} communityId={community} />
    <hr />
    {community && <ManageMemberItems communityId={community} userId={user.id} />}
    <hr />
    {relationTo(user.id) === "friends" && (
      <MenuItem icon={UserMinus} onClick={() => unfriend(user.id).then(onDone, toastFailure)}>
        {text.people.removeFriend}
      </MenuItem>
    )}
    {isBlocked(user.id) && (
      <MenuItem icon={Ban} onClick={() => unblock(user.id).then(onDone, toastFailure)}>
        {text.people.unblock}
      </MenuItem>
    )}
    {!isBlocked(user.id) && user.id !== me.value?.id && (
      <MenuItem icon={Ban} danger onClick={() => openDialog(BlockDialog, { user })}>
        {text.people.block}
      </MenuItem>
    )}
    {user.id !== me.value?.id && (
      <MenuItem
        icon={Flag}
        onClick={() => openDialog(ReportDialog, { about: { userId: user.id }, communityId: community })}
      >
        {text.people.report}
      </MenuItem>
    )}
    {community && <ModerateSubmenu member={{ communityId: community, userId: user.id }} />}
  </>
);

/** These commands run in the open conversation. */
function UserCommands({ userId, onDone }: { userId: string; onDone?: () => void }) {
  const open = route.value;
  const id = open.at === "group" ? open.groupId : open.at === "community" && open.channelId;
  const kind = open.at === "group" ? "group" : "channel";
  return id ? <CommandSubmenu type="USER" targetId={userId} where={{ kind, id }} onDone={onDone} /> : null;
}
