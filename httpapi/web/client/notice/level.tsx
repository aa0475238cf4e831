import { Bell, BellOff, BellRing } from "lucide";
import { MuteItem } from "../channel/mark-items";
import { IconButton } from "../parts/button";
import { Menu, MenuItem } from "../parts/menu";
import type { MenuProps } from "../parts/open";
import { openMenu } from "../parts/open";
import { toastFailure } from "../parts/toast";
import type { Channel } from "../sdk/types";
import { preferencesIn } from "../state/community-preference";
import { allLevels, defaultLevelIn, levelOf, setLevel } from "../state/level";
import { isMuted } from "../state/mute";
import { text } from "../text";
import { preference } from "./preference";

const icons = { all: BellRing, mentions: Bell, none: BellOff };

/** The button in the header of a channel that mutes it, or sets which messages notify the user. */
export function NotificationLevel({ channel }: { channel: Channel }) {
  const level = levelOf(channel.id);
  return (
    <IconButton
      icon={isMuted(channel) ? BellOff : icons[level ?? levelIn(channel.communityId)]}
      label={level ? text.notice.currentLevel(text.notice.levels[level]) : text.notice.level}
      aria-haspopup="menu"
      onClick={(event) => openMenu(LevelMenu, event.currentTarget, { channel })}
    />
  );
}

/** The level that the channels of a community inherit. */
const levelIn = (communityId: string) =>
  preferencesIn(communityId)?.level ?? defaultLevelIn(communityId, preference.value);

const LevelMenu = ({ channel, ...menu }: MenuProps & { channel: Channel }) => (
  <Menu label={text.notice.level} titled {...menu}>
    <LevelItems channel={channel} />
    <MuteItem target={{ kind: "channel", ...channel }} />
  </Menu>
);

export function LevelItems({ channel: { id, communityId } }: { channel: Channel }) {
  const level = levelOf(id) ?? null;
  return [null, ...allLevels].map((option) => (
    <MenuItem key={option} checked={option === level} onClick={() => setLevel(id, option).catch(toastFailure)}>
      {option ? text.notice.levels[option] : text.notice.defaultLevels[levelIn(communityId)]}
    </MenuItem>
  ));
}
