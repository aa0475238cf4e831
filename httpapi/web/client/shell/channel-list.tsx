import { BellOff, ChevronDown, Ellipsis, Plus } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { VoiceChannel } from "../call/channel";
import { openNewChannel } from "../channel/channel-menu";
import { followedIn } from "../notice/followed";
import { Badge } from "../parts/badge";
import { IconButton } from "../parts/button";
import { channelIcon } from "../parts/channel-icon";
import { contextMenu } from "../parts/context-menu";
import { Icon } from "../parts/icon";
import { openMenu } from "../parts/open";
import { useScrolledIntoView } from "../parts/scrolled-into-view";
import type { Category, Channel } from "../sdk/types";
import { categoriesIn, groupChannels } from "../state/category";
import { preferencesIn } from "../state/community-preference";
import { marksOfChannel } from "../state/marks";
import { me } from "../state/me";
import { isMuted, muteOf } from "../state/mute";
import { unseenRepliesTo } from "../state/notification";
import { mayInCommunity } from "../state/permission";
import { pathOf } from "../state/route";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import { recall, remember } from "../wire/memory";
import { CategoryMenu } from "./category-menu";
import { ChannelMenu } from "./channel-menu";
import * as css from "./channels.module.css";
import { FollowedThreads } from "./followed-threads";

// The attributes data-category, data-heading and data-channel are for channel/channel-drag.ts.

interface Props {
  communityId: string;
  channels: readonly Channel[];
  /** The id of the open channel. */
  openChannel: string | undefined;
}

/** The channels of a community under their categories. Without categories, they are grouped by type. */
export function ChannelList({ communityId, channels, openChannel }: Props) {
  const categories = categoriesIn(communityId);
  const [loose, ...groups] = groupChannels(categories.value ?? [], channels);
  const uncategorized = loose?.channels ?? [];
  const hidesMuted = preferencesIn(communityId)?.hideMuted;
  const isListed = (channel: Channel) =>
    !hidesMuted || !isMuted(channel) || channel.id === openChannel || needsAttention(channel);
  const shown = groups.filter(({ channels }) =>
    channels.length > 0 ? channels.some(isListed) : mayInCommunity("UPDATE_CHANNEL", communityId),
  );
  const archived = channels.filter(({ archivedAt }) => archivedAt);
  // A channel that has become visible can be in a category that the user couldn't see before.
  const unknownCategory = categories.value && uncategorized.find(({ categoryId }) => categoryId)?.categoryId;
  useEffect(() => {
    if (unknownCategory) categories.invalidate();
  }, [unknownCategory]);

  const rows = (list: Channel[]) => (isExpanded: boolean) =>
    list
      .filter(isListed)
      .map((channel) => (
        <ChannelRow key={channel.id} channel={channel} isOpen={channel.id === openChannel} isExpanded={isExpanded} />
      ));
  const sectionOfType = (type: Channel["type"], name: string) => {
    const list = uncategorized.filter((channel) => channel.type === type);
    const id = `${communityId}:${type.toLowerCase()}`;
    return list.length > 0 && <Section key={id} id={id} name={name} rows={rows(list)} />;
  };
  return (
    <>
      {shown.length === 0 ? (
        [sectionOfType("TEXT", text.chat.channels), sectionOfType("VOICE", text.chat.voice)]
      ) : (
        <ul class={css.section} data-category="">
          {rows(uncategorized)(true)}
        </ul>
      )}
      {shown.map(
        ({ category, channels }) =>
          category && (
            <Section
              key={category.id}
              id={`${category.id}:${me.value?.id}`}
              name={category.name}
              category={category}
              rows={rows(channels)}
            />
          ),
      )}
      {archived.length > 0 && (
        <Section key={communityId} isArchive name={text.channel.archived} rows={rows(archived)} />
      )}
    </>
  );
}

interface SectionProps {
  /** The name under which the browser remembers that the section is collapsed. Without one, it starts collapsed. */
  id?: string;
  name: string;
  category?: Category;
  isArchive?: boolean;
  rows: (isExpanded: boolean) => ComponentChildren;
}

function Section({ id, name, category, isArchive, rows }: SectionProps) {
  const key = `folded:${id}`;
  const [isExpanded, setExpanded] = useState(() => !!id && !recall(key));
  const toggle = () => {
    if (id) remember(key, isExpanded ? "1" : undefined);
    setExpanded(!isExpanded);
  };
  const menu = category && contextMenu((anchor) => openMenu(CategoryMenu, anchor, { category }));
  return (
    <section class={css.section} data-category={isArchive ? undefined : (category?.id ?? "")}>
      <h3 data-heading {...menu}>
        <button type="button" aria-expanded={isExpanded} title={category?.name} onClick={toggle}>
          <Icon of={ChevronDown} />
          <span class={css.name} dir="auto">
            {name}
          </span>
          {category && muteOf(category.id) && <Icon of={BellOff} />}
        </button>
        {category && mayInCommunity("CREATE_CHANNEL", category.communityId) && (
          <IconButton
            icon={Plus}
            label={text.channel.newChannelIn(name)}
            onClick={() => openNewChannel(category.communityId, category.id)}
          />
        )}
      </h3>
      <ul>{rows(isExpanded)}</ul>
    </section>
  );
}

function needsAttention(channel: Channel): boolean {
  const { isUnread, mentions } = marksOfChannel(channel);
  return isUnread || mentions > 0 || followedIn(channel.id).some(({ id }) => unseenRepliesTo(id));
}

/** A channel with its menu. A collapsed section shows it only if it is open, unread, or has a call. */
function ChannelRow({ channel, isOpen, isExpanded }: { channel: Channel; isOpen: boolean; isExpanded: boolean }) {
  const isVoice = channel.type === "VOICE";
  const hasCall = isVoice && peopleInCall({ kind: "channel", id: channel.id }).length > 0;
  if (!isExpanded && !isOpen && !hasCall && !needsAttention(channel)) return null;
  const showMenu = (anchor: Element) => openMenu(ChannelMenu, anchor, { channel });
  return (
    <li
      class={css.item}
      data-channel={channel.id}
      data-mentions={marksOfChannel(channel).mentions || undefined}
      {...contextMenu(showMenu)}
    >
      {!isVoice || channel.archivedAt ? (
        <TextChannel channel={channel} isOpen={isOpen} />
      ) : (
        <VoiceChannel channel={channel} isOpen={isOpen} />
      )}
      <span class={css.menu}>
        <IconButton
          icon={Ellipsis}
          label={text.channel.channelMenu(channel.name)}
          aria-haspopup="menu"
          onClick={(event) => showMenu(event.currentTarget)}
        />
      </span>
      {!channel.archivedAt && <FollowedThreads channel={channel} onlyUnread={!isExpanded || isMuted(channel)} />}
    </li>
  );
}

function TextChannel({ channel, isOpen }: { channel: Channel; isOpen: boolean }) {
  const { isUnread, mentions } = marksOfChannel(channel);
  return (
    <a
      ref={useScrolledIntoView<HTMLAnchorElement>(isOpen)}
      class={`${css.channel} ${isMuted(channel) ? css.muted : isUnread && !isOpen ? css.unread : ""}`}
      href={pathOf.channel(channel.communityId, channel.id)}
      title={channel.name}
      aria-label={isUnread && !isOpen && !mentions ? `${channel.name}, ${text.common.unread}` : undefined}
      aria-current={isOpen ? "page" : undefined}
    >
      <Icon of={channelIcon(channel)} />
      <span class={css.name} dir="auto">
        {channel.name}
      </span>
      {muteOf(channel.id) && <Icon of={BellOff} />}
      <Badge count={mentions} label={text.chat.mentions(mentions)} />
    </a>
  );
}
