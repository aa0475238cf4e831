import { enterChannel } from "../call/channel";
import { Button } from "../parts/button";
import type { EventSummary } from "../sdk/types";
import { call } from "../state/call";
import { channelOf } from "../state/channel";
import { text } from "../text";

/** Joins the call of an event in a voice channel, or opens it if the user has joined. */
export function JoinButton({ event, size }: { event: Pick<EventSummary, "name" | "channelId">; size?: "small" }) {
  const channel = channelOf(event.channelId ?? "");
  if (!channel) return null;
  const hasJoined = call.value?.where.id === channel.id;
  return (
    <Button
      kind={hasJoined ? "plain" : "primary"}
      size={size}
      aria-label={hasJoined ? undefined : text.event.joinNamed(event.name)}
      onClick={() => enterChannel(channel)}
    >
      {hasJoined ? text.event.openCall : text.event.join}
    </Button>
  );
}
