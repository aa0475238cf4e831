import { Bell, BellOff, CheckCheck } from "lucide";
import { MenuItem, Submenu } from "../parts/menu";
import { toastFailure } from "../parts/toast";
import { type MuteTarget, mute, muteOf, unmute } from "../state/mute";
import { hasUnread } from "../state/unread";
import { text } from "../text";
import { clock } from "../text/format";

interface MarkReadProps {
  conversations: readonly { id: string }[];
  hasUnreadEvents?: boolean;
  mark: () => Promise<unknown>;
}

/** The menu entry that marks conversations as read, if any of them is unread. */
export function MarkReadItem({ conversations, hasUnreadEvents, mark }: MarkReadProps) {
  if (!hasUnreadEvents && !conversations.some(({ id }) => hasUnread(id))) return null;
  return (
    <MenuItem icon={CheckCheck} onClick={() => mark().catch(toastFailure)}>
      {text.notice.markAsRead}
    </MenuItem>
  );
}

const muteMinutes = [15, 60, 3 * 60, 8 * 60, 24 * 60];

/** The menu entry that mutes something, or ends the mute. */
export function MuteItem({ target }: { target: MuteTarget }) {
  return muteOf(target.id) ? (
    <MenuItem icon={Bell} onClick={() => unmute(target).catch(toastFailure)}>
      {unmuteLabel(target.id)}
    </MenuItem>
  ) : (
    <Submenu icon={BellOff} label={text.notice.mute}>
      {muteMinutes.map((minutes) => (
        <MenuItem key={minutes} onClick={() => mute(target, minutes).catch(toastFailure)}>
          {minutes < 60 ? text.notice.muteForMinutes(minutes) : text.notice.muteForHours(minutes / 60)}
        </MenuItem>
      ))}
      <MenuItem onClick={() => mute(target).catch(toastFailure)}>{text.notice.muteForever}</MenuItem>
    </Submenu>
  );
}

export function unmuteLabel(id: string): string {
  const until = muteOf(id)?.until;
  return until ? text.notice.unmuteBefore(clock(until)) : text.notice.unmute;
}
