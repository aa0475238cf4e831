import { Film, Gamepad2, Type, Zap } from "lucide";
import { Menu, MenuItem } from "../parts/menu";
import { changePreference, preference } from "../state/call-preference";
import { text } from "../text";
import { number } from "../text/format";
import { maxVideoBitrate } from "./bitrate";
import * as css from "./quality.module.css";

export const qualityIcons = { smooth: Gamepad2, fullHd30: Film, fullHd60: Zap, sharp: Type };

/** The choice of resolution and frame rate, before or while sharing. */
export const QualityMenu = ({ anchor, onClose }: { anchor: Element; onClose: () => void }) => (
  <Menu anchor={anchor} label={text.call.streamQuality} titled onClose={onClose}>
    {(["smooth", "fullHd30", "fullHd60", "sharp"] as const).map((streamQuality) => (
      <MenuItem
        key={streamQuality}
        icon={qualityIcons[streamQuality]}
        checked={preference.value.streamQuality === streamQuality}
        onClick={() => {
          changePreference({ streamQuality });
          onClose();
        }}
      >
        {text.call.qualities[streamQuality]}
      </MenuItem>
    ))}
    {maxVideoBitrate.value && (
      <p class={css.limit}>{text.call.bitrateLimit(number(maxVideoBitrate.value / 1_000_000))}</p>
    )}
  </Menu>
);
