import { pathOf } from "../state/route";

/** The fields of a notification that say which message it is about. */
export interface MessageLocation {
  communityId?: string | null;
  channelId?: string | null;
  directMessageGroupId?: string | null;
  messageId?: string | null;
}

/** The path of the message that a notification is about. */
export function pathOfNotification(about: MessageLocation): string {
  const { communityId, channelId, directMessageGroupId } = about;
  const messageId = about.messageId ?? undefined;
  if (communityId && channelId) return pathOf.channel(communityId, channelId, messageId);
  return directMessageGroupId ? pathOf.group(directMessageGroupId, messageId) : "/inbox";
}
