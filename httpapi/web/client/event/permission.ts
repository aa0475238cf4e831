import type { Channel, ScheduledEvent } from "../sdk/types";
import { me } from "../state/me";
import { may, mayInCommunity } from "../state/permission";

export const mayCreateEvents = (communityId: string) =>
  mayInCommunity("CREATE_EVENTS", communityId) || mayInCommunity("MANAGE_EVENTS", communityId);

export const mayHostIn = (channel: Channel) =>
  channel.type === "VOICE" && !channel.archivedAt && may("JOIN_CHANNEL", channel);

export const mayManageEvent = ({ communityId, creatorId }: ScheduledEvent) =>
  creatorId === me.value?.id ? mayCreateEvents(communityId) : mayInCommunity("MANAGE_EVENTS", communityId);
