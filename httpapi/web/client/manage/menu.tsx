import { Bell, ChevronDown, LogOut, Plus, Settings, UserPlus } from "lucide";
import { useState } from "preact/hooks";
import { IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { Menu, MenuItem } from "../parts/menu";
import { communityOf } from "../state/community";
import { mayInCommunity, mayInvite } from "../state/permission";
import { go, pathOf } from "../state/route";
import { text } from "../text";
import { command } from "../wire/connection";
import * as css from "./menu.module.css";
import "./removals";
import { firstPage } from "../settings/community-pages";
import { openDialog } from "./open";

export const openInvite = (communityId: string) => openDialog(() => import("./invite"), { communityId });
export const openNewChannel = (communityId: string) => openDialog(() => import("./new-channel"), { communityId });

/** The name of a community, which opens a menu, and the button that invites people. */
export function CommunityMenu({ communityId }: { communityId: string }) {
  const [anchor, setAnchor] = useState<Element>();
  const name = communityOf(communityId)?.name ?? "";
  const firstSettingsPage = firstPage(communityId);
  const close = () => setAnchor(undefined);
  return (
    <>
      <h2 class={css.title}>
        <button
          type="button"
          aria-haspopup="menu"
          aria-expanded={!!anchor}
          title={name}
          aria-label={text.manage.menu(name)}
          onClick={(event) => setAnchor(event.currentTarget)}
        >
          <span>{name}</span>
          <Icon of={ChevronDown} />
        </button>
      </h2>
      {mayInvite(communityId) && (
        <IconButton icon={UserPlus} label={text.manage.invite} onClick={() => openInvite(communityId)} />
      )}
      {anchor && (
        <Menu anchor={anchor} label={name} onClose={close}>
          {mayInvite(communityId) && (
            <MenuItem icon={UserPlus} onClick={() => openInvite(communityId)}>
              {text.manage.invite}
            </MenuItem>
          )}
          {mayInCommunity("CREATE_CHANNEL", communityId) && (
            <MenuItem icon={Plus} onClick={() => openNewChannel(communityId)}>
              {text.manage.newChannel}
            </MenuItem>
          )}
          {firstSettingsPage && (
            <MenuItem icon={Settings} onClick={() => go(pathOf.manage(communityId, firstSettingsPage))}>
              {text.manage.settings}
            </MenuItem>
          )}
          <MenuItem icon={Bell} onClick={() => go("/settings/notifications")}>
            {text.manage.notifications}
          </MenuItem>
          <MenuItem icon={LogOut} danger onClick={() => confirmLeaving(communityId, name)}>
            {text.manage.leave}
          </MenuItem>
        </Menu>
      )}
    </>
  );
}

const confirmLeaving = (communityId: string, name: string) =>
  openDialog(() => import("./confirm"), {
    title: text.manage.leaveTitle(name),
    note: text.manage.leaveNote,
    button: text.manage.leave,
    action: () => command("member.leave", { communityId }),
  });
