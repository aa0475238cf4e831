import { Plus } from "lucide";
import { openCommunityMenu } from "../community/community-title";
import { Badge } from "../parts/badge";
import { Mark } from "../parts/bird";
import { contextMenu } from "../parts/context-menu";
import { Icon } from "../parts/icon";
import { openDialog } from "../parts/open";
import { useScrolledIntoView } from "../parts/scrolled-into-view";
import { Tile } from "../parts/tile";
import { communities, communityHere } from "../state/community";
import { badgeOfDirectMessages, marksOfCommunity } from "../state/marks";
import { drawer, narrow } from "../state/panel";
import { reportCounts } from "../state/report";
import { go, pathOf } from "../state/route";
import { text } from "../text";
import type { Community } from "../wire/types";
import { AddCommunity } from "./add-community";
import * as css from "./rail.module.css";
import { ReportsLink } from "./reports-link";

/** The narrow list of communities at the left edge. */
export function Rail() {
  return (
    <nav class={css.rail} aria-label={text.chat.communities}>
      <DirectMessagesLink />
      {!!reportCounts.value?.length && <ReportsLink />}
      <hr />
      {communities.value?.map((community) => (
        <CommunityLink key={community.id} community={community} isOpen={communityHere.value === community.id} />
      ))}
      <button
        type="button"
        class={css.add}
        aria-label={text.chat.addCommunity}
        title={text.chat.addCommunity}
        onClick={() => openDialog(AddCommunity, {})}
      >
        <Icon of={Plus} />
      </button>
    </nav>
  );
}

/** The label for screen readers: the name, and what is unread. */
const labelOf = (name: string, unreadText: string | false) => (unreadText ? `${name}, ${unreadText}` : name);

/** On phones the conversations are listed in the drawer, which would close and leave only the page of friends. */
function keepDrawerOpen(event: MouseEvent) {
  if (!narrow.peek()) return;
  event.preventDefault();
  go("/friends");
  drawer.value = true;
}

/** The link to friends and direct messages. Its badge counts unread messages and friend requests. */
function DirectMessagesLink() {
  const count = badgeOfDirectMessages();
  const isOpen = !communityHere.value;
  return (
    <a
      class={`${css.entry} ${count ? css.unread : ""}`}
      href="/friends"
      onClick={keepDrawerOpen}
      title={text.chat.directMessages}
      aria-label={labelOf(text.chat.directMessages, count > 0 && text.chat.unread(count))}
      aria-current={isOpen}
    >
      <span class={isOpen ? css.homeHere : css.home}>
        <Mark />
      </span>
      <Badge class={css.badge} count={count} />
    </a>
  );
}

function CommunityLink({ community, isOpen }: { community: Community; isOpen: boolean }) {
  const { isUnread, mentions } = marksOfCommunity(community.id);
  return (
    <a
      ref={useScrolledIntoView<HTMLAnchorElement>(isOpen)}
      class={`${css.entry} ${isUnread ? css.unread : ""}`}
      href={pathOf.community(community.id)}
      title={community.name}
      aria-label={labelOf(community.name, mentions > 0 ? text.chat.mentions(mentions) : isUnread && text.common.unread)}
      aria-current={isOpen}
      {...contextMenu((anchor) => openCommunityMenu(anchor, community.id))}
    >
      <Tile community={community} />
      <Badge class={css.badge} count={mentions} />
    </a>
  );
}
