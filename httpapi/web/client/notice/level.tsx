import { Bell, BellOff, BellRing } from "lucide";
import { useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { Menu, MenuItem } from "../parts/menu";
import { toastFailure } from "../parts/toast";
import { type Level, levelOf, setLevel } from "../state/level";
import { text } from "../text";
import { preference } from "./preference";

const icons = { all: BellRing, mentions: Bell, none: BellOff };
const levels: Level[] = ["all", "mentions", "none"];

/** The button in the header of a channel that sets which messages notify the user. */
export function NotificationLevel({ channelId }: { channelId: string }) {
  const [anchor, setAnchor] = useState<Element>();
  const level = levelOf(channelId);
  return (
    <>
      <IconButton
        icon={icons[level ?? "mentions"]}
        label={level ? `${text.notice.level}: ${text.notice.levelOf(level)}` : text.notice.level}
        aria-haspopup="menu"
        aria-expanded={!!anchor}
        onClick={(event) => setAnchor(event.currentTarget)}
      />
      {anchor && <LevelMenu channelId={channelId} anchor={anchor} onClose={() => setAnchor(undefined)} />}
    </>
  );
}

function LevelMenu({ channelId, anchor, onClose }: { channelId: string; anchor: Element; onClose: () => void }) {
  const level = levelOf(channelId) ?? null;
  const choose = (next: Level | null) => () => {
    onClose();
    setLevel(channelId, next).catch(toastFailure);
  };
  return (
    <Menu anchor={anchor} label={text.notice.level} onClose={onClose}>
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
