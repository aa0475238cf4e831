import { useRead } from "../parts/use-load";
import type { DirectGroup } from "../sdk/types";
import { channelsIn } from "../state/channel";
import { distinctName } from "../state/channel-name";
import { communities } from "../state/community";
import type { Conversation } from "../state/conversation";
import { me } from "../state/me";
import { nameOf } from "../state/user";
import { text } from "../text";
import { list } from "../text/format";

/**
 * A conversation in which a clip can be posted, as an option of a select field. `value` is "channel:<id>" or
 * "group:<id>".
 */
export interface Target {
  value: string;
  name: string;
}

/** The text channels of a community, or of all communities, and the direct messages. */
export function useTargets(communityId?: string): readonly Target[] {
  const groups = useRead("directMessages", "dm.list", {}).value ?? [];
  const searched = communities.value?.filter(({ id }) => !communityId || id === communityId) ?? [];
  const channels = searched.flatMap(({ id, name }) =>
    (channelsIn(id).value ?? [])
      .filter(({ type, archivedAt, forum }) => type === "TEXT" && !archivedAt && !forum?.tagRequired)
      .map((channel) => ({
        value: `channel:${channel.id}`,
        name: communityId ? `#${distinctName(channel)}` : `#${distinctName(channel)}, ${name}`,
      })),
  );
  return [...channels, ...groups.map((group) => ({ value: `group:${group.id}`, name: groupName(group) }))];
}

const groupName = ({ name, members }: DirectGroup) =>
  name ||
  list(members.filter(({ userId }) => userId !== me.value?.id).map(({ user }) => nameOf(user))) ||
  text.common.somebody;

const conversationOf = (target: string): Conversation => {
  const [kind, id = ""] = target.split(":") as [Conversation["kind"], string?];
  return { kind, id };
};

/** The fields by which a request names the conversation in which a clip is posted. */
export function destinationOf(target: string) {
  const { kind, id } = conversationOf(target);
  return kind === "channel"
    ? ({ destination: "channel", targetChannelId: id } as const)
    : ({ destination: "dm", targetDirectMessageGroupId: id } as const);
}
