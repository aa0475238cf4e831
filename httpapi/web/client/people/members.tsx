import { lazily } from "../parts/lazily";
import { channelOf } from "../state/channel";

const ChannelPeople = lazily(() => import("./channel-people").then((m) => m.ChannelPeople));
const GroupPeople = lazily(() => import("./group-people").then((m) => m.GroupPeople));
const MemberList = lazily(() => import("./member-list").then((m) => m.MemberList));

interface Props {
  /** The community of the conversation. Undefined for direct messages. */
  communityId?: string;
  conversationId: string;
}

/** The people who can read a conversation, in the panel beside it. */
export function Members({ communityId, conversationId }: Props) {
  const channel = channelOf(conversationId);
  if (channel?.isPrivate) return <ChannelPeople channel={channel} />;
  if (communityId) return <MemberList key={communityId} communityId={communityId} />;
  return <GroupPeople groupId={conversationId} />;
}
