import { Menu, MenuItem } from "../parts/menu";
import type { MenuProps } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { type MuteTarget, mute } from "../state/mute";
import { text } from "../text";

/** In minutes. */
const durations = [15, 60, 3 * 60, 8 * 60, 24 * 60];

/** The menu that asks for how long to mute something. */
export function MuteMenu({ target, ...menu }: MenuProps & { target: MuteTarget }) {
  return (
    <Menu label={text.notice.mute} titled {...menu}>
      {durations.map((minutes) => (
        <MenuItem key={minutes} onClick={() => mute(target, minutes).catch(toastFailure)}>
          {minutes < 60 ? text.notice.muteForMinutes(minutes) : text.notice.muteForHours(minutes / 60)}
        </MenuItem>
      ))}
      <MenuItem onClick={() => mute(target).catch(toastFailure)}>{text.notice.muteForever}</MenuItem>
    </Menu>
  );
}
