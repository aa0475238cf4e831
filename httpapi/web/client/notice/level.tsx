import { Bell, BellOff, BellRing } from "lucide";
import { IconButton } from "../parts/button";
import { Menu, MenuItem } from "../parts/menu";
import type { MenuProps } from "../parts/open";
import { openMenu } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { type Level, levelOf, setLevel } from "../state/level";
import { narrow } from "../state/panel";
import { text } from "../text";
import { preference } from "./preference";

const icons = { all: BellRing, mentions: Bell, none: BellOff };

export const openLevelMenu = (anchor: Element, channelId: string) => openMenu(LevelMenu, anchor, { channelId });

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

const levels: Level[] = ["all", "mentions", "none"];

/** The menu that sets which messages of a channel notify the user. */
function LevelMenu({ channelId, ...menu }: MenuProps & { channelId: string }) {
  const level = levelOf(channelId) ?? null;
  const choose = (next: Level | null) => () => setLevel(channelId, next).catch(toastFailure);
  return (
    <Menu label={text.notice.level} titled {...menu}>
      <MenuItem checked={level === null} onClick={choose(null)}>
        {text.notice.levelDefault(preference.value?.defaultChannelLevel ?? "mentions")}
      </MenuItem>
      {levels.map((option) => (
        <MenuItem key={option} checked={option === level} onClick={choose(option)}>
          {text.notice.levelOf(option)}
        </MenuItem>
      ))}
    </Menu>
  );
}
