import { X } from "lucide";
import { MarkReadItem, MuteItem } from "../channel/mark-items";
import { Menu, MenuItem } from "../parts/menu";
import type { MenuProps } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { closeGroup, nameOfGroup } from "../state/group";
import { markConversationRead } from "../state/unread";
import { text } from "../text";

/** The menu of a DM or group DM. */
export function GroupMenu({ groupId, ...menu }: MenuProps & { groupId: string }) {
  const group = { kind: "group", id: groupId } as const;
  return (
    <Menu label={nameOfGroup(groupId)} titled {...menu}>
      <MarkReadItem conversations={[group]} mark={() => markConversationRead(group)} />
      <MuteItem target={group} />
      <MenuItem icon={X} onClick={() => closeGroup(groupId).catch(toastFailure)}>
        {text.notice.closeGroup}
      </MenuItem>
    </Menu>
  );
}
