import { signal } from "@preact/signals";
import type { AliasSummary, Channel, SpanInput } from "../sdk/types";
import { on, read } from "../wire/connection";
import { channelOf } from "./channel";
import { channelsNear } from "./channel-name";
import type { Conversation } from "./conversation";
import { fold, rankByName } from "./match";
import { roleName, roleSummaries } from "./member-role";
import { mentionGroups } from "./mention-group";
import { keepMembers, nameIn } from "./nickname";
import { lacks } from "./permission";
import { keepUsers, nameOf, type User } from "./user";

/** A person, channel, role or group that can be mentioned. */
export interface Mentionable {
  /** How the mention is written: "@Mara". */
  label: string;
  span: SpanInput;
  user?: User;
  /** The number of members, for an alias: a name that mentions a group of people. */
  count?: number;
  channel?: Channel;
}

const maxSuggestions = 8;

// These belong to the community or direct messages in which the user has written last. `people` has the results of each
// search.
let searchedPlace = "";
const people = signal<ReadonlyMap<string, readonly User[]>>(new Map());

/** Loads the people whom a word can mention. Afterwards `mentionables` returns them. */
export async function findPeople(where: Conversation, word: string) {
  const communityId = channelOf(where.id)?.communityId;
  const place = communityId ?? where.id;
  if (searchedPlace !== place) {
    searchedPlace = place;
    people.value = new Map();
  }
  const query = fold(word);
  if (people.peek().has(query) || (!communityId && people.peek().size > 0)) return;
  const users: User[] = await (communityId
    ? read("member.search", { communityId, query: word, limit: 2 * maxSuggestions, order: "relevance" }).then((rows) =>
        keepMembers(communityId, rows),
      )
    : read("dm.get", { id: where.id }).then(({ members }) => members.map(({ user }) => user)));
  keepUsers(users);
  if (searchedPlace === place) people.value = new Map([...people.peek(), [query, users]]);
}

/** When somebody joins, leaves or gets a nickname, the results are out of date. The next search starts anew. */
const forgetResults = ({ communityId }: { communityId: string }) => {
  if (searchedPlace === communityId) searchedPlace = "";
};
on("memberAddedToCommunity", forgetResults);
on("userKicked", forgetResults);
on("nicknameChanged", forgetResults);

/** Everything loaded that a word after "@" or "#" can mention, the best matches first. */
export function mentionables(where: Conversation, sign: string, word: string): Mentionable[] {
  // A member who is named "here" must not take the place of @here.
  const typed = everybodyIn(where).filter(({ label }) => label === `@${fold(word)}`);
  const untyped = everybodyIn(where).filter(({ label }) => label !== typed[0]?.label);
  const all =
    sign === "#"
      ? channelsOf(where)
      : [...typed, ...peopleIn(where, word), ...untyped, ...aliases(aliasesIn(where)?.value), ...rolesIn(where)];
  return rankByName(word, all, ({ label, user }) => [label.slice(1), ...(user ? [user.username, nameOf(user)] : [])])
    .slice(0, maxSuggestions)
    .map(({ candidate }) => candidate);
}

/** Everything that a typed name can mention, with these users. */
export const mentionablesWith = (where: Conversation, users: readonly User[]): Mentionable[] => [
  ...everybodyIn(where),
  ...users.map((user) => person(where, user)),
  ...aliases(aliasesIn(where)?.value),
  ...rolesIn(where),
  ...channelsOf(where),
];

function peopleIn(where: Conversation, word: string): Mentionable[] {
  const found = [...(people.value.get(fold(word)) ?? []), ...[...people.value.values()].flat()];
  return [...new Map(found.map((user) => [user.id, user])).values()].map((user) => person(where, user));
}

function person(where: Conversation, user: User): Mentionable {
  const label = `@${nameIn(channelOf(where.id)?.communityId, user)}`;
  return { label, user, span: { type: "USER_MENTION", text: label, userId: user.id } };
}

/** The kind of each special mention, by its name. "here" mentions everybody who is online, "channel" everybody. */
const specialKinds = { "@here": "here", "@channel": "channel", "@everyone": "channel" };

function lacksMentionEveryone(where: Conversation) {
  const channel = channelOf(where.id);
  return !!channel && lacks("MENTION_EVERYONE", channel);
}

function rolesIn(where: Conversation): Mentionable[] {
  const communityId = channelOf(where.id)?.communityId;
  const roles = (communityId && roleSummaries(communityId).value) || [];
  return roles
    .filter(({ kind, mentionable }) => kind !== "MEMBER" && (mentionable || !lacksMentionEveryone(where)))
    .map((role) => {
      const label = `@${roleName(role)}`;
      return { label, span: { type: "ROLE_MENTION", text: label, roleId: role.id } };
    });
}

const everybodyIn = (where: Conversation): Mentionable[] =>
  (where.kind === "group" || lacksMentionEveryone(where) ? [] : Object.entries(specialKinds)).map(
    ([label, specialKind]) => ({
      label,
      span: { type: "SPECIAL_MENTION", text: label, specialKind },
    }),
  );

function aliasesIn(where: Conversation) {
  const communityId = channelOf(where.id)?.communityId;
  return communityId ? mentionGroups(communityId) : undefined;
}

const aliases = (all: readonly AliasSummary[] = []): Mentionable[] =>
  all.map(({ id, name, memberCount }) => {
    const label = `@${name}`;
    return { label, count: memberCount, span: { type: "ALIAS_MENTION", text: label, aliasId: id } };
  });

function channelsOf(where: Conversation): Mentionable[] {
  const communityId = channelOf(where.id)?.communityId;
  return channelsNear(communityId, where.id).map((channel) => {
    const label = `#${channel.name}`;
    // In the protocol, the field `communityId` of a mention may also contain the id of a channel.
    return {
      label,
      channel,
      span: { type: "COMMUNITY_MENTION", text: label, communityId: channel.id },
    };
  });
}
