import { BellOff } from "lucide";
import { followedIn, unfollow } from "../notice/followed";
import { Badge } from "../parts/badge";
import { contextMenu } from "../parts/context-menu";
import { CopyId } from "../parts/copy-id";
import { Menu, MenuItem } from "../parts/menu";
import type { MenuProps } from "../parts/open";
import { openMenu } from "../parts/open";
import { toastFailure } from "../parts/toast";
import type { Channel } from "../sdk/types";
import { communityHere } from "../state/community";
import { unseenRepliesTo } from "../state/notification";
import { panel } from "../state/panel";
import { pathOf } from "../state/route";
import { text } from "../text";
import * as css from "./channels.module.css";

/** So many threads without new replies are listed under a channel. */
const maxQuiet = 3;

/** The threads and posts that the user follows in a channel. */
export const FollowedThreads = ({ channel, onlyUnread }: { channel: Channel; onlyUnread: boolean }) =>
  followedIn(channel.id).map(({ id, title }, i) => {
    const replies = unseenRepliesTo(id);
    const isOpen = panel.value?.show === "thread" && panel.value.parentId === id;
    if (!replies && !isOpen && (onlyUnread || i >= maxQuiet)) return null;
    const name = title || text.chat.thread;
    return (
      <a
        key={id}
        class={`${css.channel} ${css.thread} ${replies ? css.unread : ""}`}
        href={pathOf.thread(channel.communityId, channel.id, id)}
        title={name}
        aria-current={isOpen || undefined}
        {...contextMenu((anchor) => openMenu(FollowedMenu, anchor, { id, name }))}
      >
        <span class={css.name} dir="auto">
          {name}
        </span>
        <Badge count={replies} label={text.notice.unread(replies)} />
      </a>
    );
  });

const FollowedMenu = ({ id, name, ...menu }: MenuProps & { id: string; name: string }) => (
  <Menu label={name} titled {...menu}>
    <MenuItem icon={BellOff} onClick={() => unfollow(id).catch(toastFailure)}>
      {text.chat.unsubscribe}
    </MenuItem>
    <CopyId kind="thread" id={id} communityId={communityHere.value} />
  </Menu>
);
