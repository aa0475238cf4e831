import { enterChannel } from "../call/channel";
import { Button } from "../parts/button";
import { call } from "../state/call";
import { channelOf } from "../state/channel";
import { text } from "../text";
import type { EventSummary } from "../wire/types";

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
