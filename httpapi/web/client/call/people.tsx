import { Hand, HeadphoneOff, type IconNode, MicOff, ScreenShare, Video } from "lucide";
import { useState } from "preact/hooks";
import { Avatar } from "../parts/avatar";
import { anchorAt, contextMenu } from "../parts/context-menu";
import { Icon } from "../parts/icon";
import { TimeoutMark } from "../parts/timeout-mark";
import type { Channel, VoiceUser } from "../sdk/types";
import { call, callers, speaking } from "../state/call";
import { nameIn } from "../state/nickname";
import { drawer } from "../state/panel";
import { showProfile } from "../state/profile";
import { userOf } from "../state/user";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import * as css from "./people.module.css";
import { PersonMenu } from "./person";

/** The people in the call of a voice channel: in the sidebar, or as cards on the channel's page. */
export const CallPeople = ({ channel, cards }: { channel: Channel; cards?: boolean }) => (
  <ul class={cards ? css.cards : css.rows} aria-label={text.call.peopleIn(channel.name)}>
    {peopleInCall({ kind: "channel", id: channel.id }).map((user) => (
      <Person key={user.id} user={user} channel={channel} large={cards} />
    ))}
  </ul>
);

function Person({ user, channel, large }: { user: VoiceUser; channel: Channel; large?: boolean }) {
  const [menu, setMenu] = useState<Element>();
  const profile = userOf(user.id);
  // In the user's own call, the media server reports a mute sooner.
  const caller = call.value?.where.id === channel.id ? callers.value.find(({ id }) => id === user.id) : undefined;
  const isMuted = caller?.muted ?? user.tracks?.isMuted;
  const openProfile = (event: MouseEvent) => {
    showProfile(
      user.id,
      drawer.value ? anchorAt(event.x, event.y) : (event.currentTarget as Element),
      channel.communityId,
    );
    drawer.value = false; // it would cover the card
  };
  return (
    <li data-user={user.id} {...contextMenu(setMenu)}>
      <button
        type="button"
        class={`${css.person} ${caller && speaking.value.has(user.id) ? css.speaks : ""}`}
        aria-haspopup="dialog"
        onClick={openProfile}
      >
        <Avatar user={profile ?? { id: user.id, avatarUrl: user.avatarUrl ?? null }} size={large ? "row" : "tiny"} />
        <span class={css.name} dir="auto">
          {nameIn(channel.communityId, profile) || user.displayName || user.username}
        </span>
        <TimeoutMark communityId={channel.communityId} userId={user.id} />
        {user.handRaisedAt && <Mark of={Hand} label={text.call.hasRaisedHand} tone="live" />}
        {user.tracks?.isStreaming && <Mark of={ScreenShare} label={text.call.sharesScreen} tone="live" />}
        {user.tracks?.hasCamera && <Mark of={Video} label={text.call.hasCamera} />}
        {user.isServerDeafened ? (
          <Mark of={HeadphoneOff} label={text.call.isServerDeafened} tone="danger" />
        ) : (
          user.isDeafened && <Mark of={HeadphoneOff} label={text.call.isDeafened} />
        )}
        {user.isServerMuted ? (
          <Mark of={MicOff} label={text.call.isSilenced} tone="danger" />
        ) : (
          isMuted && !user.isDeafened && <Mark of={MicOff} label={text.call.isMuted} />
        )}
      </button>
      {menu && profile && (
        <PersonMenu user={profile} channel={channel} anchor={menu} onClose={() => setMenu(undefined)} />
      )}
    </li>
  );
}

const Mark = ({ of, label, tone }: { of: IconNode; label: string; tone?: "live" | "danger" }) => (
  <span class={css.mark} data-tone={tone} role="img" aria-label={label} title={label}>
    <Icon of={of} />
  </span>
);
