import type { MenuProps } from "../manage/open";
import { Menu, MenuItem } from "../parts/menu";
import { toastFailure } from "../parts/toast";
import { type Level, levelOf, setLevel } from "../state/level";
import { text } from "../text";
import { preference } from "./preference";

const levels: Level[] = ["all", "mentions", "none"];

/** The menu that sets which messages of a channel notify the user. */
export default function LevelMenu({ channelId, ...menu }: MenuProps & { channelId: string }) {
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
