import { channelOf } from "../state/channel";
import { isRestricted } from "../state/permission";
import { GroupPeople } from "./group-people";
import { MemberList } from "./member-list";

interface Props {
  /** The community of the conversation. Undefined for direct messages. */
  communityId?: string;
  conversationId: string;
}

/** The people who can read a conversation, in the panel beside it. */
export function Members({ communityId, conversationId }: Props) {
  const channel = channelOf(conversationId);
  if (communityId)
    return (
      <MemberList
        key={communityId}
        communityId={communityId}
        channelId={channel && isRestricted(channel) ? channel.id : undefined}
      />
    );
  return <GroupPeople groupId={conversationId} />;
}
