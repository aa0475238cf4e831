import { Search } from "lucide";
import { useEffect, useRef } from "preact/hooks";
import { followChannelDrags } from "../channel/channel-drag";
import { CommunityTitle, openCommunityMenu } from "../community/community-title";
import { openSwitcher } from "../find/switcher";
import { followArrowKeys } from "../parts/arrow-keys";
import { contextMenu } from "../parts/context-menu";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import type { Channel } from "../sdk/types";
import { channelsIn } from "../state/channel";
import { isRestricted, isShown, lacks, mayInCommunity } from "../state/permission";
import { go, lastChannelIn, pathOf, rememberChannel, route } from "../state/route";
import { keyNamesOf } from "../state/shortcut";
import { text } from "../text";
import { ChannelList } from "./channel-list";
import * as css from "./channels.module.css";
import { EventRows } from "./event-rows";
import { MentionPointers } from "./mention-pointers";

interface Props {
  communityId: string;
  /** The id of the open channel. */
  openChannel: string | undefined;
}

/** The sidebar of a community: its name, the quick switcher and its channels. */
export function Channels({ communityId, openChannel }: Props) {
  const list = channelsIn(communityId);
  const channels = list.value?.filter(isShown);
  const textChannels = channels?.filter(({ type }) => type === "TEXT") ?? [];
  useLastChannel(communityId, openChannel, textChannels);
  const scroller = useDragging(communityId);
  useEffect(() => followArrowKeys(scroller.current), []);
  return (
    <>
      <header class={css.head}>
        <CommunityTitle communityId={communityId} />
      </header>
      <button type="button" class={css.jump} onClick={() => openSwitcher()}>
        <Icon of={Search} />
        <span>{text.find.jump}</span>
        <span class={css.keys}>
          {keyNamesOf("Ctrl+K").map((key) => (
            <kbd key={key}>{key}</kbd>
          ))}
        </span>
      </button>
      <MentionPointers>
        <div class={css.list} ref={scroller}>
          <EventRows communityId={communityId} />
          {!channels && (list.failure ? <LoadError of={list} /> : <Loading />)}
          {channels && <ChannelList communityId={communityId} channels={channels} openChannel={openChannel} />}
          <div class={css.rest} {...contextMenu((anchor) => openCommunityMenu(anchor, communityId))} />
        </div>
      </MentionPointers>
    </>
  );
}

/** Lets a manager drag the channels and categories in the element that gets the returned ref. */
function useDragging(communityId: string) {
  const list = useRef<HTMLDivElement>(null);
  const mayArrange = mayInCommunity("UPDATE_CHANNEL", communityId);
  useEffect(() => {
    return mayArrange && list.current ? followChannelDrags(list.current, communityId) : undefined;
  }, [communityId, mayArrange]);
  return list;
}

/** If the URL names no channel, this opens the one that was open last. */
function useLastChannel(communityId: string, openChannel: string | undefined, channels: Channel[]) {
  const last = lastChannelIn(communityId);
  const next =
    channels.find(({ id }) => id === last) ??
    channels.find((c) => !c.archivedAt && !isRestricted(c) && !lacks("READ_MESSAGE", c)) ??
    channels[0];
  const currentRoute = route.value;
  const hasNoChannel =
    currentRoute.at === "community" && currentRoute.communityId === communityId && !openChannel && !currentRoute.events;
  useEffect(() => {
    if (hasNoChannel && next) go(pathOf.channel(communityId, next.id), { replace: true });
    if (openChannel) rememberChannel(communityId, openChannel);
  }, [hasNoChannel, next, communityId, openChannel]);
}

const Loading = () => (
  <div class={css.loading} role="status" aria-label={text.common.loading}>
    <i />
    <i />
    <i />
    <i />
  </div>
);
