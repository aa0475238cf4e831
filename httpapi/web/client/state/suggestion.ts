import { signal } from "@preact/signals";
import { on, read } from "../wire/connection";
import type { AliasSummary, SpanInput } from "../wire/types";
import { channelOf, channelsIn } from "./channel";
import type { Conversation } from "./conversation";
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
    ? read("member.search", { communityId, query: word, limit: 2 * maxSuggestions }).then((rows) =>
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
  const all =
    sign === "#"
      ? channelsOf(where)
      : [...peopleIn(where, word), ...everybodyIn(where), ...aliases(aliasesIn(where)?.value), ...rolesIn(where)];
  return rankByName(all, fold(word)).slice(0, maxSuggestions);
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
  return (communityId ? (channelsIn(communityId).value ?? []) : []).map(({ id, name }) => {
    const label = `#${name}`;
    // In the protocol, the field `communityId` of a mention may also contain the id of a channel.
    return { label, span: { type: "COMMUNITY_MENTION", text: label, communityId: id } };
  });
}

/** Keeps the names with a word that begins like the typed one. Names that begin so themselves come first. */
function rankByName(all: Mentionable[], word: string): Mentionable[] {
  const byRank: Mentionable[][] = [[], []];
  for (const mentionable of all) {
    const names = [mentionable.label.slice(1), mentionable.user?.username ?? "", nameOf(mentionable.user)].map(fold);
    const rank = names.some((name) => name.startsWith(word)) ? 0 : 1;
    if (rank === 0 || names.some((name) => name.split(/[\s._-]+/).some((part) => part.startsWith(word))))
      byRank[rank]?.push(mentionable);
  }
  return byRank.flat();
}

const plainLetters: Record<string, string> = {
  ß: "ss",
  æ: "ae",
  œ: "oe",
  ø: "o",
  ł: "l",
  đ: "d",
  ð: "d",
  þ: "th",
  ı: "i",
};

/** Removes accents and capitals, so that "andre" finds "André". */
export const fold = (name: string) =>
  name
    .toLowerCase()
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .replace(/[ßæœøłđðþı]/g, (letter) => plainLetters[letter] ?? letter);
