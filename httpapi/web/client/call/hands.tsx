import { Hand, X } from "lucide";
import { Avatar } from "../parts/avatar";
import { Button, IconButton } from "../parts/button";
import { toastFailure } from "../parts/toast";
import type { VoiceUser } from "../sdk/types";
import { silenced } from "../state/call";
import { nameIn } from "../state/nickname";
import { type ChannelRef, may } from "../state/permission";
import { userOf } from "../state/user";
import { text } from "../text";
import { command } from "../wire/connection";
import * as css from "./hands.module.css";
import { channelOfCall, ownStanding } from "./moderated";

/** The raised hands in the user's call, and what keeps the user from speaking or listening. */
export function Hands({ hands }: { hands: readonly VoiceUser[] }) {
  const channel = channelOfCall();
  if (!channel) return null;
  return (
    <>
      {hands.length > 0 && (
        <section class={css.hands}>
          <h2>{text.call.hands}</h2>
          <ol>
            {hands.map((person) => (
              <RaisedHand key={person.id} channel={channel} person={person} />
            ))}
          </ol>
        </section>
      )}
      <OwnStanding channelId={channel.id} />
    </>
  );
}

function RaisedHand({ channel, person }: { channel: ChannelRef; person: VoiceUser }) {
  const name = nameIn(channel.communityId, userOf(person.id)) || person.username;
  const setSpeaker = (speaker: boolean) =>
    command("voice.setSpeaker", { channelId: channel.id, userId: person.id, speaker }).catch(toastFailure);
  return (
    <li>
      <Avatar user={{ id: person.id, avatarUrl: person.avatarUrl ?? null }} size="tiny" />
      <bdi>{name}</bdi>
      {may("MUTE_PARTICIPANT", channel) && (
        <>
          <Button size="small" aria-label={text.call.inviteNamed(name)} onClick={() => setSpeaker(true)}>
            {text.call.invite}
          </Button>
          <IconButton icon={X} label={text.call.lowerHandOf(name)} onClick={() => setSpeaker(false)} />
        </>
      )}
    </li>
  );
}

/** What a user without the permission to speak sees, and can do next. */
function handStep({ isInvitedToSpeak, handRaisedAt, isAudience }: VoiceUser) {
  if (isInvitedToSpeak) return { note: text.call.youAreInvited, action: text.call.stepDown, raised: false };
  if (handRaisedAt) return { note: text.call.handIsUp, action: text.call.lowerHand, raised: false };
  return isAudience ? { note: text.call.inAudience, action: text.call.raiseHand, raised: true } : undefined;
}

function OwnStanding({ channelId }: { channelId: string }) {
  const own = ownStanding();
  const step = own && handStep(own);
  const speech = own?.isServerMuted ? text.call.youAreMuted : (step?.note ?? (silenced.value && text.call.silenced));
  if (!speech && !own?.isServerDeafened) return null;
  return (
    <p class={css.standing}>
      <span role="status">
        {speech} {own?.isServerDeafened && text.call.youAreDeafened}
      </span>
      {step && (
        <Button
          icon={step.raised ? Hand : undefined}
          onClick={() => command("voice.raiseHand", { channelId, raised: step.raised }).catch(toastFailure)}
        >
          {step.action}
        </Button>
      )}
    </p>
  );
}
