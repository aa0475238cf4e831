import { Circle, CircleCheck, CircleHelp, CircleMinus, Download, Moon, Pencil } from "lucide";
import { canInstall, install } from "../notice/install";
import { Menu, MenuItem } from "../parts/menu";
import { type MenuProps, openDialogOnDemand } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { me } from "../state/me";
import { ownAvailability, setAvailability } from "../state/presence";
import { addAction } from "../state/shortcut";
import { nameOf } from "../state/user";
import { text } from "../text";
import * as css from "./status-menu.module.css";

const choices = [
  { value: "online", icon: CircleCheck, hint: undefined },
  { value: "idle", icon: Moon, hint: undefined },
  { value: "dnd", icon: CircleMinus, hint: "dndHint" },
  { value: "invisible", icon: Circle, hint: "invisibleHint" },
] as const;

const openCustomStatus = () =>
  openDialogOnDemand(async () => (await import("../account/custom-status")).CustomStatus, {});
addAction(() => text.common.customStatus, openCustomStatus, Pencil);

/** The user menu: how the user appears to others, and help. */
export function StatusMenu({ anchor, onClose }: MenuProps) {
  return (
    <Menu anchor={anchor} label={nameOf(me.value)} titled onClose={onClose}>
      {choices.map(({ value, icon, hint }) => (
        <MenuItem
          key={value}
          icon={icon}
          checked={value === ownAvailability()}
          onClick={() => setAvailability(value).catch(toastFailure)}
        >
          <span class={css.choice}>
            {text.common[value]}
            {hint && <small>{text.common[hint]}</small>}
          </span>
        </MenuItem>
      ))}
      <MenuItem icon={Pencil} onClick={openCustomStatus}>
        {text.common.customStatus}
      </MenuItem>
      {canInstall() && (
        <MenuItem icon={Download} onClick={install}>
          {text.notice.install}
        </MenuItem>
      )}
      <MenuItem icon={CircleHelp} onClick={() => open("/help", "_blank", "noopener")}>
        {text.common.help}
      </MenuItem>
    </Menu>
  );
}
