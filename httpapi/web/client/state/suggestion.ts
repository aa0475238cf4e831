import { signal } from "@preact/signals";
import { on, read } from "../wire/connection";
import type { AliasSummary, SpanInput } from "../wire/types";
import { channelOf, channelsIn } from "./channel";
import type { Conversation } from "./conversation";
import type { Mentions } from "./draft";
import { mentionGroups } from "./mention-group";
import { keepUsers, nameOf, type User } from "./user";

/** A person, channel or group that can be mentioned. */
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
        rows.flatMap(({ user }) => user ?? []),
      )
    : read("dm.get", { id: where.id }).then(({ members }) => members.map(({ user }) => user)));
  keepUsers(users);
  if (searchedPlace === place) people.value = new Map([...people.peek(), [query, users]]);
}

/** When somebody joins or leaves, the results are out of date. The next search starts anew. */
const forgetResults = ({ communityId }: { communityId: string }) => {
  if (searchedPlace === communityId) searchedPlace = "";
};
on("memberAddedToCommunity", forgetResults);
on("userKicked", forgetResults);

/** Everything loaded that a word after "@" or "#" can mention, the best matches first. */
export function mentionables(where: Conversation, sign: string, word: string): Mentionable[] {
  const all =
    sign === "#" ? channelsOf(where) : [...peopleIn(word), ...everybodyIn(where), ...aliases(aliasesIn(where)?.value)];
  return rankByName(all, fold(word)).slice(0, maxSuggestions);
}

/** Finds the mentions that the user has typed completely instead of choosing them from the list. */
export function mentionedIn(where: Conversation, text: string): Mentions {
  const all = [...channelsOf(where), ...peopleIn(""), ...everybodyIn(where), ...aliases(aliasesIn(where)?.peek())];
  const found = new Map<string, SpanInput>();
  for (const [name] of text.matchAll(/[@#][\p{L}\p{N}_.-]*[\p{L}\p{N}_]/gu)) {
    const mentioned = all.find(({ label, user }) => label === name || (user && `@${user.username}` === name));
    if (mentioned) found.set(name, { ...mentioned.span, text: name });
  }
  return found;
}

function peopleIn(word: string): Mentionable[] {
  const found = [...(people.value.get(fold(word)) ?? []), ...[...people.value.values()].flat()];
  return [...new Map(found.map((user) => [user.id, user])).values()].map((user) => {
    const label = `@${nameOf(user)}`;
    return { label, user, span: { type: "USER_MENTION", text: label, userId: user.id } };
  });
}

/** "@here" mentions everybody who is online, "@channel" everybody. */
function everybodyIn(where: Conversation): Mentionable[] {
  if (where.kind === "group") return [];
  return ["here", "channel"].map((specialKind) => {
    const label = `@${specialKind}`;
    return { label, span: { type: "SPECIAL_MENTION", text: label, specialKind } };
  });
}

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
    const names = [mentionable.label.slice(1), mentionable.user?.username ?? ""].map(fold);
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
const fold = (name: string) =>
  name
    .toLowerCase()
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .replace(/[ßæœøłđðþı]/g, (letter) => plainLetters[letter] ?? letter);
