import { ArrowDown, ArrowUp, Ellipsis, Settings, Trash2, Users } from "lucide";
import { useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { Menu, MenuItem } from "../parts/menu";
import { toastFailure } from "../parts/toast";
import { channelsIn, moveChannel } from "../state/channel";
import { may } from "../state/permission";
import { text } from "../text";
import { command } from "../wire/connection";
import type { Channel } from "../wire/types";
import { openDialog } from "./open";

export const openChannelSettings = (channel: Channel) => openDialog(() => import("./channel-edit"), { channel });

export const confirmChannelDeletion = ({ id, name }: Channel) =>
  openDialog(() => import("./confirm"), {
    title: text.manage.deleteChannelTitle(name),
    note: text.manage.deleteChannelNote,
    button: text.manage.deleteChannel,
    action: () => command("channel.delete", { id }),
  });

/** The menu button beside a channel. It is hidden if the user may do nothing in the menu. */
export function ChannelMenu({ channel, class: name }: { channel: Channel; class?: string }) {
  const [anchor, setAnchor] = useState<Element>();
  const mayChange = may("UPDATE_CHANNEL", channel);
  const mayDelete = may("DELETE_CHANNEL", channel);
  const maySeePeople = channel.isPrivate && may("READ_MEMBER", channel);
  if (!mayChange && !mayDelete && !maySeePeople) return null;
  return (
    <>
      <IconButton
        icon={Ellipsis}
        label={text.manage.channelMenu(channel.name)}
        class={name}
        aria-haspopup="menu"
        aria-expanded={!!anchor}
        onClick={(event) => {
          event.preventDefault(); // the button may be inside a link
          setAnchor(event.currentTarget);
        }}
      />
      {anchor && (
        <Menu anchor={anchor} label={channel.name} onClose={() => setAnchor(undefined)}>
          {(mayChange || maySeePeople) && (
            <MenuItem icon={mayChange ? Settings : Users} onClick={() => openChannelSettings(channel)}>
              {mayChange ? text.manage.channelSettings : text.manage.channelPeople}
            </MenuItem>
          )}
          {mayChange && <MoveItems channel={channel} />}
          {mayDelete && (
            <MenuItem icon={Trash2} danger onClick={() => confirmChannelDeletion(channel)}>
              {text.manage.deleteChannel}
            </MenuItem>
          )}
        </Menu>
      )}
    </>
  );
}

/** The menu entries that move a channel up and down among the channels of its type. */
function MoveItems({ channel }: { channel: Channel }) {
  const sameType = (channelsIn(channel.communityId).value ?? []).filter(({ type }) => type === channel.type);
  const index = sameType.findIndex(({ id }) => id === channel.id);
  const move = (to: number) => moveChannel(channel, to).catch(toastFailure);
  return (
    <>
      <MenuItem icon={ArrowUp} disabled={index <= 0} onClick={() => move(index - 1)}>
        {text.manage.moveUp}
      </MenuItem>
      <MenuItem icon={ArrowDown} disabled={index === sameType.length - 1} onClick={() => move(index + 1)}>
        {text.manage.moveDown}
      </MenuItem>
    </>
  );
}
