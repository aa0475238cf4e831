import { focusTextBox } from "../composer/focus";
import { channelGroupsIn } from "../state/category";
import { communityHere } from "../state/community";
import { communityOrder } from "../state/community-order";
import { preferencesIn } from "../state/community-preference";
import { groups, isClosed } from "../state/group";
import { badgeOfGroup, marksOfChannel } from "../state/marks";
import { me } from "../state/me";
import { isMuted, muteOf } from "../state/mute";
import { isLookedAt } from "../state/notification";
import { isShown } from "../state/permission";
import { go, pathOf, route } from "../state/route";
import { recall } from "../wire/memory";

interface ConversationLink {
  id: string;
  path: string;
  /** Whether the lists mark it as unread. */
  isMarked: boolean;
  /** Whether its category is collapsed. */
  isCollapsed?: boolean;
}

const channelLinksIn = (communityId: string): ConversationLink[] =>
  channelGroupsIn(communityId)
    .flatMap(({ channels }) => channels)
    .filter(isShown)
    .filter(
      (one) =>
        !preferencesIn(communityId)?.hideMuted || !isMuted(one) || marksOfChannel(one).mentions > 0 || isLookedAt(one),
    )
    .map((channel) => {
      const { isUnread, mentions } = marksOfChannel(channel);
      return {
        id: channel.id,
        path: pathOf.channel(communityId, channel.id),
        isMarked: mentions > 0 || (isUnread && !muteOf(communityId)),
        isCollapsed: !!recall(`folded:${channel.categoryId}:${me.peek()?.id}`),
      };
    });

const directMessages = (): ConversationLink[] =>
  (groups.peek() ?? [])
    .filter(({ id }) => !isClosed(id))
    .map(({ id }) => ({ id, path: pathOf.group(id), isMarked: badgeOfGroup({ id }) > 0 }));

/** Opens the conversation above (-1) or below (1) the open one in the sidebar. */
export function openNext(step: 1 | -1) {
  const communityId = communityHere.peek();
  openNextWanted(
    communityId ? channelLinksIn(communityId) : directMessages(),
    step,
    (next) => !next.isCollapsed || next.isMarked,
  );
}

/** Opens the next conversation with unread messages above (-1) or below (1) the open one, in all communities. */
export function openNextUnread(step: 1 | -1) {
  const all = [...directMessages(), ...communityOrder.peek().flatMap(({ communityId }) => channelLinksIn(communityId))];
  openNextWanted(all, step, ({ isMarked }) => isMarked);
}

/** Opens the next wanted conversation of a list. After its end it goes on at the other end. */
function openNextWanted(conversations: ConversationLink[], step: number, wanted: (next: ConversationLink) => boolean) {
  const currentRoute = route.peek();
  const openId =
    currentRoute.at === "community"
      ? currentRoute.channelId
      : currentRoute.at === "group"
        ? currentRoute.groupId
        : undefined;
  const start = conversations.findIndex(({ id }) => id === openId);
  for (let i = 1; i <= conversations.length; i++) {
    const from = start < 0 && step < 0 ? 0 : start; // without an open conversation, it begins at the first or last one
    const next = conversations.at((from + i * step) % conversations.length);
    if (!next || next.id === openId || !wanted(next)) continue;
    go(next.path);
    focusTextBox();
    return;
  }
}
