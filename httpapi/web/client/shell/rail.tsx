import { Inbox } from "lucide";
import { followArrowKeys } from "../parts/arrow-keys";
import { Badge } from "../parts/badge";
import { Mark } from "../parts/bird";
import { Icon } from "../parts/icon";
import { communityHere } from "../state/community";
import { badgeOfDirectMessages } from "../state/marks";
import { unreadNotifications } from "../state/notification";
import { drawer, narrow } from "../state/panel";
import { reportCounts } from "../state/report";
import { go, route } from "../state/route";
import { text } from "../text";
import { CommunityList, labelOf } from "./community-list";
import { MentionPointers } from "./mention-pointers";
import * as css from "./rail.module.css";
import { ReportsLink } from "./reports-link";

/** The narrow list of communities at the left edge. */
export function Rail() {
  return (
    <nav ref={followArrowKeys} class={css.rail} aria-label={text.chat.communities}>
      <DirectMessagesLink />
      <InboxLink />
      {!!reportCounts.value?.length && <ReportsLink />}
      <hr />
      <MentionPointers compact>
        <CommunityList />
      </MentionPointers>
    </nav>
  );
}

function InboxLink() {
  const isOpen = route.value.at === "page" && route.value.page === "inbox";
  const unread = unreadNotifications.value;
  return (
    <a
      class={css.entry}
      href="/inbox"
      title={text.notice.inbox}
      aria-label={labelOf(text.notice.inbox, unread > 0 && text.notice.unread(unread))}
      aria-current={isOpen && "page"}
    >
      <span class={isOpen ? css.homeHere : css.home}>
        <Icon of={Inbox} />
      </span>
      <Badge class={css.badge} count={unread} />
    </a>
  );
}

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
