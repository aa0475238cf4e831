import { Settings } from "lucide";
import { CallBar } from "../call/current";
import { VoiceButtons } from "../call/keys";
import { Avatar } from "../parts/avatar";
import { IconButton } from "../parts/button";
import { openMenu } from "../parts/open";
import { ToastDock } from "../parts/toast";
import { Groups } from "../people/groups";
import { call } from "../state/call";
import { communityHere } from "../state/community";
import { me } from "../state/me";
import { go, route } from "../state/route";
import { exclusionHere } from "../state/staff-message";
import { nameOf } from "../state/user";
import { text } from "../text";
import { Channels } from "./channels";
import * as css from "./sidebar.module.css";
import { StatusMenu } from "./status-menu";

/** The list of channels or direct messages, the current call, and the user himself. */
export function Sidebar() {
  const currentRoute = route.value;
  const communityId = exclusionHere.value === null && communityHere.value;
  return (
    <nav class={css.side} aria-label={text.chat.channels}>
      {communityId ? (
        <Channels
          communityId={communityId}
          openChannel={currentRoute.at === "community" ? currentRoute.channelId : undefined}
        />
      ) : (
        <Groups openId={currentRoute.at === "group" ? currentRoute.groupId : undefined} />
      )}
      <ToastDock />
      {call.value && <CallBar />}
      <OwnProfile />
    </nav>
  );
}

function OwnProfile() {
  const user = me.value;
  if (!user) return null;
  return (
    <footer class={css.me}>
      <button
        type="button"
        class={css.who}
        title={text.common.setStatus}
        aria-haspopup="menu"
        onClick={(event) => openMenu(StatusMenu, event.currentTarget, {})}
      >
        <Avatar user={user} size="small" presence />
        <span class={css.names}>
          <b dir="auto">{nameOf(user)}</b>
          {user.status && <small dir="auto">{user.status}</small>}
        </span>
      </button>
      <VoiceButtons />
      <IconButton icon={Settings} label={text.chat.settings} onClick={() => go("/settings/profile")} />
    </footer>
  );
}
