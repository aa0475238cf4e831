import { Bell, Link } from "lucide";
import { ManageChannelItems } from "../channel/channel-menu";
import { MarkReadItem, MuteItem } from "../channel/mark-items";
import { LevelItems } from "../notice/level";
import { copyAndConfirm } from "../parts/clipboard";
import { CopyId } from "../parts/copy-id";
import { Menu, MenuItem, Submenu } from "../parts/menu";
import type { MenuProps } from "../parts/open";
import type { Channel } from "../sdk/types";
import { pathOf } from "../state/route";
import { markConversationRead } from "../state/unread";
import { text } from "../text";

/** The menu of a channel in the sidebar. */
export function ChannelMenu({ channel, ...menu }: MenuProps & { channel: Channel }) {
  const link = location.origin + pathOf.channel(channel.communityId, channel.id);
  return (
    <Menu label={channel.name} titled {...menu}>
      <MarkReadItem conversations={[channel]} mark={() => markConversationRead({ kind: "channel", id: channel.id })} />
      <MuteItem target={{ kind: "channel", ...channel }} />
      <Submenu icon={Bell} label={text.notice.settings}>
        <LevelItems channel={channel} />
      </Submenu>
      <hr />
      <MenuItem icon={Link} onClick={() => copyAndConfirm(link)}>
        {text.chat.copyLink}
      </MenuItem>
      <CopyId kind="channel" id={channel.id} communityId={channel.communityId} />
      <hr />
      <ManageChannelItems channel={channel} />
    </Menu>
  );
}
