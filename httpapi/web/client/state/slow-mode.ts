import { channelOf } from "./channel";
import { may, permissionsKnown } from "./permission";

/** The seconds that the user must wait between messages in a channel. Like the server, it exempts moderators. */
export function slowModeIn(channelId: string): number {
  const channel = channelOf(channelId);
  if (!channel?.slowmodeSeconds || !permissionsKnown(channel.communityId)) return 0;
  return may("DELETE_ANY_MESSAGE", channel) || may("UPDATE_CHANNEL", channel) ? 0 : channel.slowmodeSeconds;
}
