import { ChevronDown, UserPlus } from "lucide";
import { IconButton } from "../parts/button";
import { contextMenu } from "../parts/context-menu";
import { Icon } from "../parts/icon";
import { openMenu } from "../parts/open";
import { communityOf } from "../state/community";
import { mayInvite } from "../state/permission";
import { text } from "../text";
import { CommunityMenu } from "./community-menu";
import * as css from "./community-title.module.css";
import { openInvite } from "./invite";

export const openCommunityMenu = (anchor: Element, communityId: string) =>
  openMenu(CommunityMenu, anchor, { communityId });

/** The name of a community, which opens a menu, and the button that invites people. */
export function CommunityTitle({ communityId }: { communityId: string }) {
  const name = communityOf(communityId)?.name ?? "";
  return (
    <>
      <h2 class={css.title}>
        <button
          type="button"
          aria-haspopup="menu"
          title={name}
          aria-label={text.community.menu(name)}
          onClick={(event) => openCommunityMenu(event.currentTarget, communityId)}
          {...contextMenu((anchor) => openCommunityMenu(anchor, communityId))}
        >
          <span dir="auto">{name}</span>
          <Icon of={ChevronDown} />
        </button>
      </h2>
      {mayInvite(communityId) && (
        <IconButton icon={UserPlus} label={text.invite.invite} onClick={() => openInvite(communityId)} />
      )}
    </>
  );
}
