import { Bell, Ellipsis, Images, MessagesSquare, Pin, Search, Users } from "lucide";
import { MuteItem } from "../channel/mark-items";
import { LevelItems, NotificationLevel } from "../notice/level";
import { IconButton } from "../parts/button";
import { Menu, MenuItem, Submenu } from "../parts/menu";
import type { MenuProps } from "../parts/open";
import { openMenu } from "../parts/open";
import type { Channel } from "../sdk/types";
import { narrow, panel, togglePanel } from "../state/panel";
import { text } from "../text";

const icons = { threads: MessagesSquare, pins: Pin, gallery: Images, members: Users, search: Search };
type Name = keyof typeof icons;

interface Props {
  channel: Channel | undefined;
  isDirect: boolean;
  showsMembers: boolean;
}

/** The buttons in the header of a conversation. On phones they share a menu, which leaves room for the name. */
export function PanelButtons({ channel, isDirect, showsMembers }: Props) {
  const offered = {
    threads: !isDirect && !channel?.forum,
    pins: true,
    gallery: true,
    members: showsMembers,
    search: true,
  };
  const names = (Object.keys(icons) as Name[]).filter((name) => offered[name]);
  if (narrow.value)
    return (
      <IconButton
        icon={Ellipsis}
        label={text.chat.conversationMenu}
        aria-haspopup="menu"
        onClick={(event) => openMenu(PanelMenu, event.currentTarget, { names, channel })}
      />
    );
  return (
    <>
      {channel && <NotificationLevel channel={channel} />}
      {names.map((show) => (
        <IconButton
          key={show}
          icon={icons[show]}
          label={text.chat[show]}
          pressed={panel.value?.show === show}
          onClick={() => togglePanel({ show })}
        />
      ))}
    </>
  );
}

const PanelMenu = ({ names, channel, ...menu }: MenuProps & { names: Name[]; channel: Channel | undefined }) => (
  <Menu label={text.chat.conversationMenu} {...menu}>
    {names.map((show) => (
      <MenuItem key={show} icon={icons[show]} onClick={() => togglePanel({ show })}>
        {text.chat[show]}
      </MenuItem>
    ))}
    {channel && (
      <Submenu icon={Bell} label={text.notice.level}>
        <LevelItems channel={channel} />
        <MuteItem target={{ kind: "channel", ...channel }} />
      </Submenu>
    )}
  </Menu>
);
