import { Folder, FolderOpen, Plus } from "lucide";
import { useEffect, useRef, useState } from "preact/hooks";
import { CommunityMenu } from "../community/community-menu";
import { Badge } from "../parts/badge";
import { contextMenu } from "../parts/context-menu";
import { Icon } from "../parts/icon";
import { Menu } from "../parts/menu";
import type { MenuProps } from "../parts/open";
import { openDialogOnDemand, openMenu } from "../parts/open";
import { useScrolledIntoView } from "../parts/scrolled-into-view";
import { Tile } from "../parts/tile";
import { communityHere, communityOf } from "../state/community";
import type { Listed } from "../state/community-order";
import { communityOrder, rowsOf } from "../state/community-order";
import type { Marks } from "../state/marks";
import { marksOfCommunity } from "../state/marks";
import { me } from "../state/me";
import { pathOf } from "../state/route";
import { text } from "../text";
import { recall, remember } from "../wire/memory";
import { ArrangeItems, arrangeKeys } from "./community-arrange";
import { followCommunityDrags } from "./community-drag";
import * as css from "./rail.module.css";

// The attributes data-community and data-folder are for community-drag.ts.

/** The label for screen readers: the name, and what is unread. */
export const labelOf = (name: string, unreadText: string | false) => (unreadText ? `${name}, ${unreadText}` : name);

/** The user's communities and folders. */
export function CommunityList() {
  const scroller = useRef<HTMLDivElement>(null);
  useEffect(() => (scroller.current ? followCommunityDrags(scroller.current) : undefined), []);
  const add = () => openDialogOnDemand(async () => (await import("./add-community")).AddCommunity, {});
  return (
    <div ref={scroller} class={css.list}>
      {rowsOf(communityOrder.value).map(([first, ...others]) =>
        first?.folder ? (
          <FolderRow key={first.folder} first={first} all={[first, ...others]} />
        ) : (
          first && <CommunityLink key={first.communityId} of={first} />
        ),
      )}
      <button
        type="button"
        class={css.add}
        aria-label={text.chat.addCommunity}
        title={text.chat.addCommunity}
        onClick={add}
      >
        <Icon of={Plus} />
      </button>
    </div>
  );
}

const entryProps = (name: string, { isUnread, mentions }: Marks) => ({
  class: `${css.entry} ${isUnread ? css.unread : ""}`,
  title: name,
  "aria-label": labelOf(name, mentions > 0 ? text.chat.mentions(mentions) : isUnread && text.common.unread),
  "data-mentions": mentions || undefined,
});

/** A collapsed folder has the marks of its communities, and shows only the open one. */
function FolderRow({ first, all }: { first: Listed; all: Listed[] }) {
  const key = `folded:${first.folder}:${me.value?.id}`;
  const [isExpanded, setExpanded] = useState(() => !recall(key));
  const toggle = () => {
    remember(key, isExpanded ? "1" : undefined);
    setExpanded(!isExpanded);
  };
  const visible = all.filter(({ communityId }) => isExpanded || communityId === communityHere.value);
  const hidden = all.filter((one) => !visible.includes(one)).map(({ communityId }) => marksOfCommunity(communityId));
  const marks = {
    isUnread: hidden.some(({ isUnread }) => isUnread),
    mentions: hidden.reduce((sum, { mentions }) => sum + mentions, 0),
  };
  return (
    <div class={css.folder} data-folder={first.folder}>
      <button
        type="button"
        aria-expanded={isExpanded}
        onClick={toggle}
        onKeyDown={arrangeKeys(first, true)}
        {...entryProps(first.folder, marks)}
        {...contextMenu((anchor) => openMenu(FolderMenu, anchor, { first }))}
      >
        <Icon of={isExpanded ? FolderOpen : Folder} />
        <small>{first.folder}</small>
        <Badge class={css.badge} count={marks.mentions} />
      </button>
      {visible.map((one) => (
        <CommunityLink key={one.communityId} of={one} />
      ))}
    </div>
  );
}

const FolderMenu = ({ first, ...menu }: MenuProps & { first: Listed }) => (
  <Menu label={first.folder} titled {...menu}>
    <ArrangeItems of={first} isFolder />
  </Menu>
);

function CommunityLink({ of }: { of: Listed }) {
  const { communityId } = of;
  const community = communityOf(communityId) ?? { id: communityId, name: "" };
  const isOpen = communityHere.value === communityId;
  const marks = marksOfCommunity(communityId);
  return (
    <a
      ref={useScrolledIntoView<HTMLAnchorElement>(isOpen)}
      href={pathOf.community(communityId)}
      aria-current={isOpen}
      data-community={communityId}
      onKeyDown={arrangeKeys(of, false)}
      {...entryProps(community.name, marks)}
      {...contextMenu((anchor) =>
        openMenu(CommunityMenu, anchor, { communityId, children: <ArrangeItems of={of} isFolder={false} /> }),
      )}
    >
      <Tile community={community} />
      <Badge class={css.badge} count={marks.mentions} />
    </a>
  );
}
