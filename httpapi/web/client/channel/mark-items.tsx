import { Bell, BellOff, CheckCheck } from "lucide";
import { MenuItem } from "../parts/menu";
import { openMenu } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { type MuteTarget, muteOf, unmute } from "../state/mute";
import { unreadOf } from "../state/unread";
import { text } from "../text";
import { clock } from "../text/format";
import { MuteMenu } from "./mute-menu";

interface MarkReadProps {
  conversations: readonly { id: string }[];
  hasUnreadEvents?: boolean;
  mark: () => Promise<unknown>;
}

/** The menu entry that marks conversations as read, if any of them is unread. */
export function MarkReadItem({ conversations, hasUnreadEvents, mark }: MarkReadProps) {
  if (!hasUnreadEvents && !conversations.some(({ id }) => unreadOf(id).messages + unreadOf(id).mentions > 0))
    return null;
  return (
    <MenuItem icon={CheckCheck} onClick={() => mark().catch(toastFailure)}>
      {text.notice.markAsRead}
    </MenuItem>
  );
}

/** The menu entry that mutes something, or ends the mute. */
export function MuteItem({ target, anchor }: { target: MuteTarget; anchor: Element }) {
  return muteOf(target.id) ? (
    <MenuItem icon={Bell} onClick={() => unmute(target).catch(toastFailure)}>
      {unmuteLabel(target.id)}
    </MenuItem>
  ) : (
    <MenuItem icon={BellOff} opensMenu onClick={() => openMenu(MuteMenu, anchor, { target })}>
      {text.notice.mute}
    </MenuItem>
  );
}

export function unmuteLabel(id: string): string {
  const until = muteOf(id)?.until;
  return until ? text.notice.unmuteBefore(clock(until)) : text.notice.unmute;
}
