import { ArrowRightLeft, EyeOff, Hand, HeadphoneOff, Mic, MicOff, PhoneOff, UserRound, Users, Volume2 } from "lucide";
import { Menu, MenuItem, Submenu } from "../parts/menu";
import { toastFailure } from "../parts/toast";
import { call } from "../state/call";
import { setStreamVolume, setVolume, streamVolumeOf, volumeOf } from "../state/call-preference";
import { channelsIn } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { me } from "../state/me";
import { nameIn } from "../state/nickname";
import { drawer } from "../state/panel";
import { type ChannelRef, may, mayInCommunity } from "../state/permission";
import { showProfile } from "../state/profile";
import { outranks } from "../state/rank";
import type { User } from "../state/user";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import { command } from "../wire/connection";
import { channelOfCall } from "./moderated";
import * as css from "./person.module.css";
import { VolumeSlider } from "./volume-slider";
import { isSharing, stopWatching, watched } from "./watching";

interface Props {
  user: User;
  /** The voice channel that the person is in. By default, they are in the user's own call. */
  channel?: ChannelRef;
  anchor: Element;
  onClose: () => void;
}

/** The menu for a person in a call: their volume, their profile, and moderation. */
export function PersonMenu({ user, channel = channelOfCall(), anchor, onClose }: Props) {
  const name = nameIn(channel?.communityId, user);
  const isHeard = user.id !== me.value?.id && (!channel || channel.id === call.value?.where.id);
  const finish = (request: Promise<unknown>) => {
    request.catch(toastFailure);
    onClose();
  };
  return (
    <Menu anchor={anchor} label={name} titled onClose={onClose}>
      {isHeard && <Volumes userId={user.id} name={name} />}
      {watched.value.includes(user.id) && isSharing(user.id) && (
        <MenuItem
          icon={EyeOff}
          onClick={() => {
            onClose();
            stopWatching(user.id);
          }}
        >
          {text.call.stopWatching}
        </MenuItem>
      )}
      <MenuItem
        icon={UserRound}
        onClick={() => {
          onClose();
          showProfile(user.id, anchor, channel?.communityId);
          drawer.value = false; // it would cover the card
        }}
      >
        {text.call.profile}
      </MenuItem>
      <hr />
      {channel && <ModerationItems channel={channel} userId={user.id} onRequest={finish} />}
    </Menu>
  );
}

const Volumes = ({ userId, name }: { userId: string; name: string }) => (
  <div class={css.volumes}>
    <small aria-hidden="true">{text.call.userVolume}</small>
    <VolumeSlider
      label={text.call.volumeOf(name)}
      max={2}
      value={volumeOf(userId)}
      onInput={(volume) => setVolume(userId, volume)}
    />
    {isSharing(userId) && (
      <>
        <small aria-hidden="true">{text.call.streamVolume}</small>
        <VolumeSlider
          label={text.call.streamVolume}
          max={2}
          value={streamVolumeOf(userId)}
          onInput={(volume) => setStreamVolume(userId, volume)}
        />
      </>
    )}
  </div>
);

const destinationsFrom = ({ id, communityId }: ChannelRef) =>
  (channelsIn(communityId).value ?? []).filter(
    (to) => to.type === "VOICE" && to.id !== id && !to.archivedAt && may("JOIN_CHANNEL", to),
  );

interface ItemsProps {
  channel: ChannelRef;
  userId: string;
  onRequest: (request: Promise<unknown>) => void;
}

function ModerationItems({ channel, userId, onRequest }: ItemsProps) {
  const { id: channelId, communityId } = channel;
  const person = peopleInCall({ kind: "channel", id: channelId }).find(({ id }) => id === userId);
  if (!person) return null;
  const { isServerMuted, isServerDeafened } = person;
  const member = { communityId, userId };
  const isAbove = userId !== me.value?.id && outranks(communityId, userId);
  const isHost = may("MUTE_PARTICIPANT", channel);
  const mayMove = isAbove && may("MOVE_PARTICIPANT", channel);
  const setSpeaker = (speaker: boolean) => onRequest(command("voice.setSpeaker", { channelId, userId, speaker }));
  const toggleMuted = () =>
    onRequest(command("voice.mute", { channelId, participantIdentity: userId, mute: !isServerMuted }));
  const toggleDeafened = () =>
    onRequest(command(isServerDeafened ? "moderation.undeafen" : "moderation.deafen", member));
  return (
    <>
      {isHost && person.isAudience && (
        <MenuItem icon={Mic} onClick={() => setSpeaker(true)}>
          {text.call.invite}
        </MenuItem>
      )}
      {isHost && person.handRaisedAt && (
        <MenuItem icon={Hand} onClick={() => setSpeaker(false)}>
          {text.call.lowerHand}
        </MenuItem>
      )}
      {isHost && person.isInvitedToSpeak && (
        <MenuItem icon={Users} onClick={() => setSpeaker(false)}>
          {text.call.toAudience}
        </MenuItem>
      )}
      {mayMove && destinationsFrom(channel).length > 0 && (
        <Submenu icon={ArrowRightLeft} label={text.call.moveTo}>
          {destinationsFrom(channel).map((to) => (
            <MenuItem
              key={to.id}
              icon={Volume2}
              onClick={() => onRequest(command("voice.move", { ...member, channelId: to.id }))}
            >
              {distinctName(to)}
            </MenuItem>
          ))}
        </Submenu>
      )}
      {isHost && isAbove && (
        <MenuItem icon={MicOff} danger={!isServerMuted} onClick={toggleMuted}>
          {isServerMuted ? text.call.letSpeak : text.call.silence}
        </MenuItem>
      )}
      {isAbove && mayInCommunity("MUTE_PARTICIPANT", communityId) && (
        <MenuItem icon={HeadphoneOff} danger={!isServerDeafened} onClick={toggleDeafened}>
          {isServerDeafened ? text.call.undeafenMember : text.call.deafenMember}
        </MenuItem>
      )}
      {mayMove && (
        <MenuItem icon={PhoneOff} danger onClick={() => onRequest(command("voice.disconnect", member))}>
          {text.call.disconnect}
        </MenuItem>
      )}
    </>
  );
}
