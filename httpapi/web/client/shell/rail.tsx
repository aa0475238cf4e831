import type { ReadonlySignal } from "@preact/signals";
import { Bookmark, type IconNode, Inbox } from "lucide";
import { followArrowKeys } from "../parts/arrow-keys";
import { Badge } from "../parts/badge";
import { Mark } from "../parts/bird";
import { Icon } from "../parts/icon";
import { communityHere } from "../state/community";
import { badgeOfDirectMessages } from "../state/marks";
import { drawer, narrow } from "../state/panel";
import { reportCounts } from "../state/report";
import { go, route } from "../state/route";
import { unreadInInbox } from "../state/saved";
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
      <PageLink page="inbox" icon={Inbox} name={text.notice.inbox} unread={unreadInInbox} />
      <PageLink page="saved" icon={Bookmark} name={text.saved.title} />
      {!!reportCounts.value?.length && <ReportsLink />}
      <hr />
      <MentionPointers compact>
        <CommunityList />
      </MentionPointers>
    </nav>
  );
}

function PageLink(props: { page: string; icon: IconNode; name: string; unread?: ReadonlySignal<number> }) {
  const { page, icon, name } = props;
  const isOpen = route.value.at === "page" && route.value.page === page;
  const unread = props.unread?.value ?? 0;
  return (
    <a
      class={css.entry}
      href={`/${page}`}
      title={name}
      aria-label={labelOf(name, unread > 0 && text.notice.unread(unread))}
      aria-current={isOpen && "page"}
    >
      <span class={isOpen ? css.homeHere : css.home}>
        <Icon of={icon} />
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
