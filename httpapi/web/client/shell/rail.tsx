import { Plus } from "lucide";
import { useState } from "preact/hooks";
import { Badge } from "../parts/badge";
import { Mark } from "../parts/bird";
import { Icon } from "../parts/icon";
import { lazily } from "../parts/lazily";
import { useScrolledIntoView } from "../parts/scrolled-into-view";
import { Tile } from "../parts/tile";
import { channelsIn } from "../state/channel";
import { communities, communityHere } from "../state/community";
import { groups } from "../state/group";
import { mayOnServer } from "../state/permission";
import { pathOf } from "../state/route";
import { unreadOf } from "../state/unread";
import { text } from "../text";
import type { Community } from "../wire/types";
import * as css from "./rail.module.css";

const NewCommunity = lazily(() => import("./new-community").then((part) => part.NewCommunity));

/** The narrow list of communities at the left edge. */
export function Rail() {
  const [adding, setAdding] = useState(false);
  return (
    <nav class={css.rail} aria-label={text.chat.communities}>
      <DirectMessagesLink />
      <hr />
      {communities.value?.map((community) => (
        <CommunityLink key={community.id} community={community} isOpen={communityHere.value === community.id} />
      ))}
      {mayOnServer("CREATE_COMMUNITY") && (
        <button
          type="button"
          class={css.add}
          aria-label={text.chat.addCommunity}
          title={text.chat.addCommunity}
          onClick={() => setAdding(true)}
        >
          <Icon of={Plus} />
        </button>
      )}
      {adding && <NewCommunity onClose={() => setAdding(false)} />}
    </nav>
  );
}

/** Unread messages and mentions. */
interface UnreadSum {
  messages: number;
  mentions: number;
}

function unreadSumOf(conversations: readonly { id: string }[]): UnreadSum {
  const unread = { messages: 0, mentions: 0 };
  for (const { id } of conversations) {
    const { messages, mentions } = unreadOf(id);
    unread.messages += messages;
    unread.mentions += mentions;
  }
  return unread;
}

/** The label for screen readers: the name, and what is unread. */
const labelOf = (name: string, unreadText: string | false) => (unreadText ? `${name}, ${unreadText}` : name);

/** The link to friends and direct messages. Its badge counts all unread messages, not only mentions. */
function DirectMessagesLink() {
  const sum = unreadSumOf(groups.value ?? []);
  const isOpen = !communityHere.value;
  return (
    <a
      class={`${css.entry} ${sum.messages ? css.unread : ""}`}
      href="/friends"
      title={text.chat.directMessages}
      aria-label={labelOf(text.chat.directMessages, sum.messages > 0 && text.chat.unread(sum.messages))}
      aria-current={isOpen}
    >
      <span class={isOpen ? css.homeHere : css.home}>
        <Mark />
      </span>
      <Badge class={css.badge} count={sum.messages} />
    </a>
  );
}

function CommunityLink({ community, isOpen }: { community: Community; isOpen: boolean }) {
  const sum = unreadSumOf(channelsIn(community.id).value ?? []);
  return (
    <a
      ref={useScrolledIntoView<HTMLAnchorElement>(isOpen)}
      class={`${css.entry} ${sum.messages ? css.unread : ""}`}
      href={pathOf.community(community.id)}
      title={community.name}
      aria-label={labelOf(community.name, sum.mentions > 0 && text.chat.mentions(sum.mentions))}
      aria-current={isOpen}
    >
      <Tile community={community} />
      <Badge class={css.badge} count={sum.mentions} />
    </a>
  );
}
