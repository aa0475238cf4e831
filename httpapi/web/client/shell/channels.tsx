import { ChevronDown, Hash, Inbox, Lock, Search } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { VoiceChannel } from "../call/channel";
import { openSwitcher } from "../find/switcher";
import { ChannelMenu } from "../manage/channel-menu";
import { CommunityMenu } from "../manage/menu";
import { Badge } from "../parts/badge";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { useScrolledIntoView } from "../parts/scrolled-into-view";
import { channelsIn } from "../state/channel";
import { isMuted } from "../state/level";
import { unreadNotifications } from "../state/notification";
import { go, pathOf, route } from "../state/route";
import { keyNamesOf } from "../state/shortcut";
import { unreadOf } from "../state/unread";
import { text } from "../text";
import type { Channel } from "../wire/types";
import * as css from "./channels.module.css";

interface Props {
  communityId: string;
  /** The id of the open channel. */
  openChannel: string | undefined;
}

/** The sidebar of a community: its name, the quick switcher, the inbox and its channels. */
export function Channels({ communityId, openChannel }: Props) {
  const list = channelsIn(communityId);
  const channels = list.value;
  const textChannels = channels?.filter(({ type }) => type === "TEXT") ?? [];
  const voiceChannels = channels?.filter(({ type }) => type === "VOICE") ?? [];
  useLastChannel(communityId, openChannel, textChannels);
  return (
    <>
      <header class={css.head}>
        <CommunityMenu communityId={communityId} />
      </header>
      <button type="button" class={css.jump} onClick={() => openSwitcher()}>
        <Icon of={Search} />
        <span>{text.finding.jump}</span>
        <span class={css.keys}>
          {keyNamesOf("Ctrl+K").map((key) => (
            <kbd key={key}>{key}</kbd>
          ))}
        </span>
      </button>
      <div class={css.list}>
        <InboxLink />
        {!channels && (list.failure ? <LoadError of={list} /> : <Loading />)}
        {textChannels.length > 0 && (
          <Section id={`${communityId}:text`} name={text.chat.channels}>
            {(open) =>
              textChannels.map((channel) => (
                <TextChannel
                  key={channel.id}
                  channel={channel}
                  isOpen={channel.id === openChannel}
                  isSectionOpen={open}
                />
              ))
            }
          </Section>
        )}
        {voiceChannels.length > 0 && (
          <Section id={`${communityId}:voice`} name={text.chat.voice}>
            {(open) =>
              open &&
              voiceChannels.map((channel) => (
                <li key={channel.id} class={css.item}>
                  <VoiceChannel channel={channel} />
                  <span class={css.menu}>
                    <ChannelMenu channel={channel} />
                  </span>
                </li>
              ))
            }
          </Section>
        )}
      </div>
    </>
  );
}

/** If the URL names no channel, this opens the one that was open last in this tab. */
function useLastChannel(communityId: string, openChannel: string | undefined, channels: Channel[]) {
  const key = `channel:${communityId}`;
  const next = channels.find(({ id }) => id === sessionStorage.getItem(key)) ?? channels[0];
  const currentRoute = route.value;
  const hasNoChannel = currentRoute.at === "community" && currentRoute.communityId === communityId && !openChannel;
  useEffect(() => {
    if (hasNoChannel && next) go(pathOf.channel(communityId, next.id), { replace: true });
    if (openChannel) sessionStorage.setItem(key, openChannel);
  }, [hasNoChannel, next, communityId, openChannel, key]);
}

function InboxLink() {
  const currentRoute = route.value;
  const isOpen = currentRoute.at === "page" && currentRoute.page === "inbox";
  const unread = unreadNotifications.value;
  return (
    <a class={`${css.channel} ${unread ? css.unread : ""}`} href="/inbox" aria-current={isOpen ? "page" : undefined}>
      <Icon of={Inbox} />
      <span class={css.name}>{text.notice.inbox}</span>
      <Badge count={unread} label={text.notice.unread(unread)} />
    </a>
  );
}

interface SectionProps {
  id: string;
  name: string;
  /** Renders the entries, given whether the section is open. */
  children: (open: boolean) => ComponentChildren;
}

function Section({ id, name, children }: SectionProps) {
  const key = `folded:${id}`;
  const [open, setOpen] = useState(() => !localStorage.getItem(key));
  const toggle = () => {
    if (open) localStorage.setItem(key, "1");
    else localStorage.removeItem(key);
    setOpen(!open);
  };
  return (
    <section class={css.section}>
      <h3>
        <button type="button" aria-expanded={open} onClick={toggle}>
          <Icon of={ChevronDown} />
          {name}
        </button>
      </h3>
      <ul>{children(open)}</ul>
    </section>
  );
}

/** A text channel in the list. In a folded section it is shown only if it is open or has unread messages. */
function TextChannel({
  channel,
  isOpen,
  isSectionOpen,
}: {
  channel: Channel;
  isOpen: boolean;
  isSectionOpen: boolean;
}) {
  const { messages, mentions } = unreadOf(channel.id);
  const entry = useScrolledIntoView<HTMLAnchorElement>(isOpen);
  if (!isSectionOpen && !isOpen && messages + mentions === 0) return null;
  return (
    <li class={css.item}>
      <a
        ref={entry}
        class={`${css.channel} ${isMuted(channel.id) ? css.muted : messages && !isOpen ? css.unread : ""}`}
        href={pathOf.channel(channel.communityId, channel.id)}
        title={channel.name}
        aria-current={isOpen ? "page" : undefined}
      >
        <Icon of={channel.isPrivate ? Lock : Hash} />
        <span class={css.name}>{channel.name}</span>
        <Badge count={mentions} label={text.chat.mentions(mentions)} />
      </a>
      <span class={css.menu}>
        <ChannelMenu channel={channel} />
      </span>
    </li>
  );
}

const Loading = () => (
  <div class={css.loading} role="status" aria-label={text.common.loading}>
    <i />
    <i />
    <i />
    <i />
  </div>
);
