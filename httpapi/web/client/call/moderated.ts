import { computed, effect, untracked } from "@preact/signals";
import { toast, toastFailure, toastUntilSeen } from "../parts/toast";
import type { VoiceUser } from "../sdk/types";
import { call, muted, silenced } from "../state/call";
import { channelOf } from "../state/channel";
import { me } from "../state/me";
import { nameIn } from "../state/nickname";
import { may } from "../state/permission";
import { go, pathOf, route } from "../state/route";
import { userOf } from "../state/user";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import { command, on } from "../wire/connection";
import { join, leave } from "./join";
import { callSignal } from "./resume";
import { playCue } from "./tone";

/** The voice channel of the user's call. */
export function channelOfCall() {
  const { where, community } = call.value ?? {};
  return where && community ? { id: where.id, communityId: community } : undefined;
}

/** The user as the server lists them in their call. */
export const ownStanding = () => call.value && peopleInCall(call.value.where).find(({ id }) => id === me.value?.id);

/** Those who have raised a hand in the user's call, the first one first. */
export const raisedHands = () =>
  (call.value ? peopleInCall(call.value.where) : [])
    .filter(({ handRaisedAt }) => handRaisedAt)
    .sort((a, b) => Date.parse(a.handRaisedAt ?? "") - Date.parse(b.handRaisedAt ?? ""));

on("voiceMoved", ({ communityId, channelId, toChannelId }) => {
  if (call.value?.where.id !== channelId) return; // the call is in another tab
  if (!toChannelId) {
    toastUntilSeen(text.call.disconnected);
    return void leave();
  }
  if (silenced.value) muted.value = true; // the other channel may allow speaking
  playCue("moved");
  const target = channelOf(toChannelId);
  toastUntilSeen(target ? text.call.moved(target.name) : text.call.movedElsewhere, "move");
  join({ kind: "channel", id: toChannelId }, { communityId }).catch(toastFailure);
  if (route.value.at === "community" && route.value.channelId === channelId)
    go(pathOf.channel(communityId, toChannelId));
});

/** It outlasts the time in which the server doesn't list a user who reconnects. */
const lastStanding = callSignal<VoiceUser | undefined>("standing", undefined);
computed(ownStanding).subscribe((standing) => {
  if (!standing) return;
  const before = lastStanding.value;
  lastStanding.value = standing;
  announceStanding(standing, before);
  if (before?.handRaisedAt && before.joinedAt !== standing.joinedAt) raiseHandAgain(standing);
});

const isListener = ({ isAudience, isInvitedToSpeak }: VoiceUser) => isAudience && !isInvitedToSpeak;

/** The tones for losing and regaining the microphone follow the media server instead (cue.ts). */
function announceStanding(now: VoiceUser, before?: VoiceUser) {
  if (now.isServerMuted && !before?.isServerMuted) toastUntilSeen(text.call.youAreMuted, "speaking");
  if (before && isListener(now) && !isListener(before)) toastUntilSeen(text.call.inAudience, "speaking");
  if (!now.isServerDeafened === !before?.isServerDeafened) return;
  playCue(now.isServerDeafened ? "restricted" : "allowed");
  toastUntilSeen(now.isServerDeafened ? text.call.youAreDeafened : text.call.youAreUndeafened, "hearing");
}

/** The server lowers the hand of a user who is gone for more than a moment. */
function raiseHandAgain(standing: VoiceUser) {
  const channelId = channelOfCall()?.id;
  if (channelId && isListener(standing) && !standing.handRaisedAt)
    command("voice.raiseHand", { channelId, raised: true }).catch(() => toastUntilSeen(text.call.handLowered));
}

let hadHands = false;
effect(() => {
  const [first] = raisedHands();
  const channel = channelOfCall();
  if (channel && may("MUTE_PARTICIPANT", channel) && first && !hadHands)
    untracked(() => toast(text.call.raisedHand(nameIn(channel.communityId, userOf(first.id)) || first.username)));
  hadHands = !!first;
});
