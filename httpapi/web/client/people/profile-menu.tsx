import { Ban, Ellipsis, UserMinus } from "lucide";
import { useRef, useState } from "preact/hooks";
import { ModerationItems } from "../manage/moderate";
import { Button, IconButton } from "../parts/button";
import { Dialog, DialogActions } from "../parts/dialog";
import { Menu, MenuItem } from "../parts/menu";
import { toastFailure } from "../parts/toast";
import { block, isBlocked, unblock } from "../state/block";
import { relationTo, unfriend } from "../state/friend";
import { nameOf, type User } from "../state/user";
import { text } from "../text";

/** The menu with less frequent actions: ending the friendship, blocking and moderation. */
export function ProfileMenu({ user, community }: { user: User; community?: string }) {
  const button = useRef<HTMLSpanElement>(null);
  const [open, setOpen] = useState<"menu" | "block">();
  const close = () => setOpen((now) => (now === "menu" ? undefined : now));
  return (
    <span ref={button}>
      <IconButton
        icon={Ellipsis}
        label={text.people.more}
        aria-haspopup="menu"
        aria-expanded={open === "menu"}
        onClick={() => setOpen("menu")}
      />
      {open === "menu" && button.current && (
        <Menu anchor={button.current} label={text.people.more} onClose={close}>
          {relationTo(user.id) === "friends" && (
            <MenuItem icon={UserMinus} onClick={() => unfriend(user.id).then(close, toastFailure)}>
              {text.people.removeFriend}
            </MenuItem>
          )}
          {isBlocked(user.id) ? (
            <MenuItem icon={Ban} onClick={() => unblock(user.id).then(close, toastFailure)}>
              {text.people.unblock}
            </MenuItem>
          ) : (
            <MenuItem icon={Ban} danger onClick={() => setOpen("block")}>
              {text.people.block}
            </MenuItem>
          )}
          {community && <ModerationItems communityId={community} userId={user.id} />}
        </Menu>
      )}
      {open === "block" && <BlockDialog user={user} onClose={() => setOpen(undefined)} />}
    </span>
  );
}

/** Explains what blocking does, and asks the user to confirm it. */
export const BlockDialog = ({ user, onClose }: { user: User; onClose: () => void }) => (
  <Dialog title={text.people.blockTitle(nameOf(user))} onClose={onClose}>
    <p>{text.people.blockText}</p>
    <DialogActions>
      <Button onClick={onClose}>{text.common.cancel}</Button>
      <Button kind="danger" onClick={() => block(user.id).then(onClose, toastFailure)}>
        {text.people.blockNow}
      </Button>
    </DialogActions>
  </Dialog>
);
