import { Settings } from "lucide";
import { CallBar } from "../call/bar";
import { VoiceButtons } from "../call/keys";
import { Avatar } from "../parts/avatar";
import { IconButton } from "../parts/button";
import { Groups } from "../people/groups";
import { communityHere } from "../state/community";
import { me } from "../state/me";
import { go, route } from "../state/route";
import { nameOf } from "../state/user";
import { text } from "../text";
import { Channels } from "./channels";
import * as css from "./sidebar.module.css";

/** The list of channels or direct messages, the current call, and the user himself. */
export function Sidebar() {
  const currentRoute = route.value;
  const communityId = communityHere.value;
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
      <CallBar />
      <OwnProfile />
    </nav>
  );
}

function OwnProfile() {
  const user = me.value;
  if (!user) return null;
  return (
    <footer class={css.me}>
      <a class={css.who} href="/settings/profile">
        <Avatar user={user} size="small" presence />
        <span class={css.names}>
          <b>{nameOf(user)}</b>
          {user.status && <small>{user.status}</small>}
        </span>
      </a>
      <VoiceButtons />
      <IconButton icon={Settings} label={text.chat.settings} onClick={() => go("/settings/profile")} />
    </footer>
  );
}
