import { computed, effect, untracked } from "@preact/signals";
import { toast, toastFailure } from "../parts/toast";
import { call, muted, silenced } from "../state/call";
import { channelOf } from "../state/channel";
import { me } from "../state/me";
import { nameIn } from "../state/nickname";
import { may } from "../state/permission";
import { go, pathOf, route } from "../state/route";
import { userOf } from "../state/user";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import { on } from "../wire/connection";
import { join, leave } from "./join";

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
    toast(text.call.disconnected);
    return void leave();
  }
  if (silenced.value) muted.value = true; // the other channel may allow speaking
  toast(text.call.moved(channelOf(toChannelId)?.name ?? text.call.anotherChannel));
  join({ kind: "channel", id: toChannelId }, { communityId }).catch(toastFailure);
  if (route.value.at === "community" && route.value.channelId === channelId)
    go(pathOf.channel(communityId, toChannelId));
});

// These two reach a user who is on another page.
const isDeafened = computed(() => !!ownStanding()?.isServerDeafened);
isDeafened.subscribe((is) => is && toast(text.call.youAreDeafened));

let hadHands = false;
effect(() => {
  const [first] = raisedHands();
  const channel = channelOfCall();
  if (channel && may("MUTE_PARTICIPANT", channel) && first && !hadHands)
    untracked(() => toast(text.call.raisedHand(nameIn(channel.communityId, userOf(first.id)) || first.username)));
  hadHands = !!first;
});
