import { channelsIn } from "../state/channel";
import { communities, communityHere } from "../state/community";
import { groups } from "../state/group";
import { go, pathOf, route } from "../state/route";
import { peekUnread } from "../state/unread";
import { focusTextBox } from "./write";

interface ConversationLink {
  id: string;
  path: string;
}

const textChannelsIn = (communityId: string): ConversationLink[] =>
  (channelsIn(communityId).value ?? [])
    .filter(({ type }) => type === "TEXT")
    .map(({ id }) => ({ id, path: pathOf.channel(communityId, id) }));

const directMessages = (): ConversationLink[] =>
  (groups.peek() ?? []).map(({ id }) => ({ id, path: pathOf.group(id) }));

/** Opens the conversation above (-1) or below (1) the open one in the sidebar. */
export function openNext(step: 1 | -1) {
  const communityId = communityHere.peek();
  openNextWanted(communityId ? textChannelsIn(communityId) : directMessages(), step, () => true);
}

/** Opens the next conversation with unread messages above (-1) or below (1) the open one, in all communities. */
export function openNextUnread(step: 1 | -1) {
  const all = [...directMessages(), ...(communities.peek() ?? []).flatMap(({ id }) => textChannelsIn(id))];
  openNextWanted(all, step, ({ id }) => peekUnread(id).messages + peekUnread(id).mentions > 0);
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
