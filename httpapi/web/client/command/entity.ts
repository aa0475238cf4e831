import { Folder, type IconNode, Shield } from "lucide";
import { channelIcon } from "../parts/channel-icon";
import { useLoad } from "../parts/use-load";
import { maxSelectOptions } from "../sdk/limits";
import { categoriesIn } from "../state/category";
import { channelOf, channelsIn } from "../state/channel";
import { distinctName } from "../state/channel-name";
import type { Conversation } from "../state/conversation";
import { groupOf } from "../state/group";
import { roleName, roleSummaries } from "../state/member-role";
import { keepMembers, nameIn } from "../state/nickname";
import { nameOf, type User } from "../state/user";
import { read } from "../wire/connection";
import { hasWords } from "./catalog";

/** A user, role, channel or category that an option or a select menu can take. */
export interface Entity {
  id: string;
  sign: "@" | "#";
  name: string;
  user?: User;
  icon?: IconNode;
}

/** An option of a command, or a select menu. */
export interface Wanted {
  type: string;
  channelTypes?: string[];
}

const longestName = 64;

const takesUsers = ({ type }: Wanted) => /^(USER|MENTIONABLE)/.test(type);
const takesRoles = ({ type }: Wanted) => /^(ROLE|MENTIONABLE)/.test(type);
const communityIn = (where: Conversation) => channelOf(where.id)?.communityId;

async function loadUsers(where: Conversation, wanted: Wanted | undefined, name: string): Promise<User[]> {
  const communityId = communityIn(where);
  if (!wanted || !takesUsers(wanted) || name.length > longestName) return [];
  if (!communityId) return groupOf(where.id)?.members.map(({ user }) => user) ?? [];
  return keepMembers(
    communityId,
    await read("member.search", { communityId, query: name, limit: maxSelectOptions, order: "relevance" }),
  );
}

export const userEntity = (where: Conversation, user: User): Entity => ({
  id: user.id,
  sign: "@",
  name: nameIn(communityIn(where), user),
  user,
});

/** The roles or channels that are wanted, as far as they are loaded. */
export function listedEntities(where: Conversation, wanted: Wanted): Entity[] {
  const communityId = communityIn(where);
  if (!communityId) return [];
  if (takesRoles(wanted))
    return (roleSummaries(communityId).value ?? []).map((role) => ({
      id: role.id,
      sign: "@",
      name: roleName(role),
      icon: Shield,
    }));
  if (!wanted.type.startsWith("CHANNEL")) return [];
  const channels = (channelsIn(communityId).value ?? []).map((channel) => ({
    ...channel,
    name: distinctName(channel),
    kind: channel.forum ? "FORUM" : channel.type,
    icon: channelIcon(channel),
  }));
  const categories = (categoriesIn(communityId).value ?? []).map((one) => ({ ...one, kind: "CATEGORY", icon: Folder }));
  return [...channels, ...categories]
    .filter(({ kind }) => !wanted.channelTypes?.length || wanted.channelTypes.includes(kind))
    .map(({ id, name, icon }) => ({ id, sign: "#", name, icon }));
}

const matching = (where: Conversation, wanted: Wanted, users: readonly User[], name: string) =>
  [...users.map((user) => userEntity(where, user)), ...listedEntities(where, wanted)].filter((one) =>
    hasWords(`${one.name} ${nameOf(one.user)} ${one.user?.username ?? ""}`, name),
  );

export const findEntities = async (where: Conversation, wanted: Wanted, name: string) =>
  matching(where, wanted, await loadUsers(where, wanted, name), name);

/** The same for a component. While a search runs, it has those of the previous results that still fit. */
export function useEntities(where: Conversation, wanted: Wanted | undefined, typed: string): Entity[] {
  const name = typed.replace(/^[@#＠＃]/, "").trim();
  const key = wanted && takesUsers(wanted) ? `@${name}` : "";
  const users = useLoad("members", key, () => loadUsers(where, wanted, name)).value ?? [];
  return wanted ? matching(where, wanted, takesUsers(wanted) ? users : [], name) : [];
}
