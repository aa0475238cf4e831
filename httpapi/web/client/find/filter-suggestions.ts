import { useDebounced, useLoad } from "../parts/use-load";
import type { Channel } from "../sdk/types";
import { channelsNear, distinctName } from "../state/channel-name";
import { groupOf } from "../state/group";
import { rankByName } from "../state/match";
import { nameIn } from "../state/nickname";
import { lacks } from "../state/permission";
import type { User } from "../state/user";
import { findAuthors } from "./author";
import type { Scope } from "./query";
import type { FilterName } from "./typed-filters";
import { openFilter } from "./typed-filters";

interface FilterSuggestion {
  name: string;
  user?: User;
  channel?: Channel;
  /** The text of the search field after choosing it. */
  completed: string;
}

const limit = 6;

const fixedValues: Partial<Record<FilterName, string[]>> = {
  has: ["link", "file", "image", "video", "audio", "document"],
  pinned: ["true", "false"],
};

/** The values that fit the filter at the end of a search. */
export function useFilterSuggestions(typed: string, { where, communityId }: Scope): FilterSuggestion[] {
  const filter = openFilter(typed);
  const wantsUser = filter?.name === "from" || filter?.name === "mentions";
  const wanted = useDebounced(wantsUser && communityId ? `@${filter.part}` : "", 120);
  const found = useLoad<User[]>("users", `${communityId} ${wanted}`, async () =>
    wanted ? findAuthors(wanted.slice(1), communityId, limit) : [],
  ).value;
  if (!filter) return [];
  const { name, part, completed } = filter;
  const best = <T>(all: readonly T[], namesOf: (one: T) => string[]) =>
    (part ? rankByName(part, all, namesOf).map(({ candidate }) => candidate) : all).slice(0, limit);
  if (wantsUser) {
    const users: User[] = groupOf(where.id)?.members.map(({ user }) => user) ?? found ?? [];
    return best(users, (user) => [user.username, nameIn(communityId, user)]).map((user) => ({
      user,
      name: nameIn(communityId, user),
      completed: completed(user.username),
    }));
  }
  if (name === "in") {
    const readable = channelsNear(communityId, where.id).filter((channel) => !lacks("READ_MESSAGE", channel));
    return best(readable, (channel) => [channel.name]).map((channel) => ({
      channel,
      name: distinctName(channel),
      completed: completed(distinctName(channel)),
    }));
  }
  return best(fixedValues[name] ?? [], (value) => [value]).map((value) => ({
    name: value,
    completed: completed(value),
  }));
}
