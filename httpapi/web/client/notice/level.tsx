import { Bell, BellOff, BellRing } from "lucide";
import { openMenu } from "../manage/open";
import { IconButton } from "../parts/button";
import { levelOf } from "../state/level";
import { narrow } from "../state/panel";
import { text } from "../text";

const icons = { all: BellRing, mentions: Bell, none: BellOff };

export const openLevelMenu = (anchor: Element, channelId: string) =>
  openMenu(() => import("./level-menu"), anchor, { channelId });

/** The button in the header of a channel that sets which messages notify the user. */
export function NotificationLevel({ channelId }: { channelId: string }) {
  if (narrow.value) return null; // it would leave no room for the name; the channel's menu has the same
  const level = levelOf(channelId);
  return (
    <IconButton
      icon={icons[level ?? "mentions"]}
      label={level ? `${text.notice.level}: ${text.notice.levelOf(level)}` : text.notice.level}
      aria-haspopup="menu"
      onClick={(event) => openLevelMenu(event.currentTarget, channelId)}
    />
  );
}
