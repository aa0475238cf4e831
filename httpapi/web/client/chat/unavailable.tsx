import { Nest } from "../parts/bird";
import { Button } from "../parts/button";
import { Centered } from "../parts/centered";
import { channelsIn } from "../state/channel";
import { communityOf } from "../state/community";
import { isRestricted, isShown, permissionsKnown, permissionsOf } from "../state/permission";
import { isRefusal } from "../state/resource";
import { go, pathOf } from "../state/route";
import type { MessageWindow } from "../state/window";
import { text } from "../text";

interface Explanation {
  title: string;
  more?: string;
}

/** Explains why the user can't read a conversation; undefined if they can, or while that is unknown. */
export function whyUnavailable(messages: MessageWindow, communityId?: string): Explanation | undefined {
  const failure = messages.failure.value;
  const isRefused = failure !== undefined && isRefusal(failure);
  const trouble = text.trouble;
  if (!communityId) return isRefused ? { title: trouble.notFound } : undefined;
  const channels = channelsIn(communityId).value;
  const channel = channels?.find(({ id }) => id === messages.conversation.id);
  if (!channel || (permissionsKnown(communityId) && !isShown(channel)))
    return channels || isRefused ? { title: trouble.channelGone, more: trouble.channelGoneHint } : undefined;
  if (!isRefused && permissionsOf(channel)?.actions.includes("READ_MESSAGE") !== false) return undefined;
  // Members who manage channels find all private channels in their list.
  const permissions = permissionsOf(channel);
  const hint = isRestricted(channel) && !permissions?.view ? trouble.privateChannelHint : trouble.noPermissionToRead;
  const more =
    !permissions?.view && permissions?.actions.includes("UPDATE_CHANNEL") ? trouble.managedChannelHint : hint;
  return { title: trouble.noAccessTo(`#${channel.name}`), more };
}

/** Replaces a conversation that the user can't read. */
export function Unavailable({ title, more, communityId }: Explanation & { communityId?: string }) {
  const community = communityId && communityOf(communityId);
  return (
    <Centered>
      <Nest />
      <h1>{title}</h1>
      {more && <p>{more}</p>}
      <Button onClick={() => go(community ? pathOf.community(community.id) : "/")}>{text.trouble.goElsewhere}</Button>
    </Centered>
  );
}
