import { Gamepad2, Type } from "lucide";
import { Menu, MenuItem } from "../parts/menu";
import { changePreference, preference } from "../state/call-preference";
import { text } from "../text";

export const qualityIcons = { smooth: Gamepad2, sharp: Type };

/** The choice between a smooth and a sharp screen share, before or while sharing. */
export const QualityMenu = ({ anchor, onClose }: { anchor: Element; onClose: () => void }) => (
  <Menu anchor={anchor} label={text.call.streamQuality} titled onClose={onClose}>
    {(["smooth", "sharp"] as const).map((streamQuality) => (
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
  </Menu>
);
