import { HeadphoneOff, Lock, MicOff, ScreenShare, Volume2 } from "lucide";
import { Avatar } from "../parts/avatar";
import { Icon } from "../parts/icon";
import { toast, toastFailure } from "../parts/toast";
import { call, callers, speaking } from "../state/call";
import { communityHere } from "../state/community";
import { nameIn } from "../state/nickname";
import { lacks } from "../state/permission";
import { go, route } from "../state/route";
import { userOf } from "../state/user";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import type { Channel, VoiceUser } from "../wire/types";
import * as css from "./channel.module.css";
import { join } from "./join";

/** A voice channel in the sidebar, with the people in its call. A click joins the call, or opens its page. */
export function VoiceChannel({ channel }: { channel: Channel }) {
  const where = { kind: "channel", id: channel.id } as const;
  const users = peopleInCall(where);
  const isOwnCall = call.value?.where.id === channel.id;
  const currentRoute = route.value;
  const isLocked = !isOwnCall && lacks("JOIN_CHANNEL", channel);
  const enter = () => {
    if (isOwnCall) go("/call");
    else if (isLocked) toast(text.trouble.noPermissionToJoin);
    else join(where, { communityId: channel.communityId }).catch(toastFailure);
  };
  return (
    <>
      <button
        type="button"
        class={`${css.channel} ${users.length > 0 ? css.live : ""}`}
        aria-current={isOwnCall && currentRoute.at === "page" && currentRoute.page === "call" ? "page" : undefined}
        aria-disabled={isLocked}
        title={isOwnCall ? text.call.open : isLocked ? text.trouble.noPermissionToJoin : text.call.join(channel.name)}
        onClick={enter}
      >
        <Icon of={isLocked ? Lock : Volume2} />
        <span>{channel.name}</span>
      </button>
      {users.length > 0 && (
        <ul class={css.people} aria-label={text.call.peopleIn(channel.name)}>
          {users.map((user) => (
            <CallMember key={user.id} user={user} isOwnCall={isOwnCall} />
          ))}
        </ul>
      )}
    </>
  );
}

/** A person in a call. Only for the user's own call the client knows who is speaking or shares a screen. */
function CallMember({ user, isOwnCall }: { user: VoiceUser; isOwnCall: boolean }) {
  const profile = userOf(user.id);
  const caller = isOwnCall ? callers.value.find(({ id }) => id === user.id) : undefined;
  const speaks = isOwnCall && speaking.value.has(user.id);
  return (
    <li class={speaks ? css.speaks : css.person} data-user={user.id}>
      <Avatar user={profile ?? { id: user.id, avatarUrl: user.avatarUrl ?? null }} size="tiny" />
      <span>{nameIn(communityHere.value, profile) || user.displayName || user.username}</span>
      {caller?.screen && <StatusIcon of={ScreenShare} label={text.call.sharesScreen} />}
      {user.isDeafened && <StatusIcon of={HeadphoneOff} label={text.call.isDeafened} />}
      {user.isServerMuted ? (
        <StatusIcon of={MicOff} label={text.call.isSilenced} danger />
      ) : (
        !user.isDeafened && caller?.muted && <StatusIcon of={MicOff} label={text.call.isMuted} />
      )}
    </li>
  );
}

const StatusIcon = ({ of, label, danger }: { of: typeof MicOff; label: string; danger?: boolean }) => (
  <span class={danger ? css.silenced : css.mark} role="img" aria-label={label} title={label}>
    <Icon of={of} />
  </span>
);
