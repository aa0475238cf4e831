import { batch, computed, signal } from "@preact/signals";
import type { Failure } from "../sdk/failure";
import type { Channel, Message, SearchPage } from "../sdk/types";
import type { Conversation } from "../state/conversation";
import type { User } from "../state/user";
import { startOfDay } from "../text/format";
import { on, read } from "../wire/connection";
import type { Conditions } from "./combine";
import { type Files, filesCondition, type RefusedFilter, resolveFilters } from "./conditions";
import { parseSearch } from "./typed-filters";

/** The options for the age of a message, in days. */
export const ages = { day: 1, week: 7, month: 30, year: 365 };
export type Age = keyof typeof ages;

/** The filters that the user has chosen with the buttons. Typed filters are added to them. */
export interface Filters {
  channel?: Channel;
  author?: User;
  files?: Files;
  age?: Age;
}

/** What is searched: all channels of a community, or the direct messages of one group. */
export interface Scope {
  where: Conversation;
  communityId?: string;
}

export type SearchResult = Message & { channelName?: string };

// The search is stored outside of its panel. On phones the panel closes to show a result, and opens again with the same
// list.
export const typed = signal("");
export const filters = signal<Filters>({});
const parsed = computed(() => parseSearch(typed.value));
/** What the user has typed, without the filters. */
export const words = computed(() => parsed.value.words);
export const hasFilters = computed(
  () => parsed.value.values.length > 0 || !!parsed.value.exclude || Object.values(filters.value).some(Boolean),
);
/** The typed filter that has prevented the search. */
export const refusedFilter = signal<RefusedFilter | undefined>(undefined);
/** The messages that were found; undefined before the first search. */
export const results = signal<readonly SearchResult[] | undefined>(undefined);
/** Whether the last page was full, so that another one may follow. */
const hasNextPage = signal(false);
/** The reply with which the server stopped before it had searched all messages. */
const stopped = signal<SearchPage | undefined>(undefined);
/** Whether `results` has all messages that the server can find. */
export const complete = computed(() => !hasNextPage.value && !stopped.value);
/** How far back the server has searched, if `searchOlder` is the only way to more results. */
export const searchedBackTo = computed(() => (hasNextPage.value ? undefined : stopped.value?.searchedBackTo));
export const busy = signal(false);
export const failure = signal<Failure | undefined>(undefined);
/** The id of the result that the user is looking at. */
export const shown = signal<string | undefined>(undefined);
export const scope = signal<Scope | undefined>(undefined);

const pageSize = 25;
let lastRequest = 0;

/** Which page to load. The offset starts again with each continuation. */
type Position = { offset: number; continuationToken?: string };
let nextPage: Position = { offset: 0 };

/** Sets the text of the search. The panel searches when it opens. */
export function searchFor(text: string) {
  batch(() => {
    typed.value = text;
    filters.value = {};
  });
}

/** Sets what is searched. If it changes, the filters and results are cleared. */
export function searchIn(next: Scope) {
  const key = ({ where, communityId }: Scope) => communityId ?? where.id;
  const before = scope.peek();
  if (before && key(before) !== key(next)) {
    batch(() => {
      filters.value = {};
      results.value = shown.value = stopped.value = undefined;
    });
  }
  scope.value = next;
}

/** Starts the search, with the first page of results. */
export async function search() {
  await load({ offset: 0 });
}

/** Loads the next page of results. */
export async function loadMore() {
  if (!busy.peek() && hasNextPage.peek()) await load(nextPage);
}

/** Continues the search where the server has stopped. */
export async function searchOlder() {
  const continuationToken = stopped.peek()?.continuationToken;
  if (!busy.peek() && continuationToken) await load({ offset: 0, continuationToken });
}

async function load(position: Position) {
  const { offset, continuationToken } = position;
  const isFirstPage = !offset && !continuationToken;
  const request = ++lastRequest;
  const { words: query, values, exclude } = parsed.peek();
  const searched = scope.peek();
  if (!searched || (!query && !hasFilters.peek())) return clearResults();
  busy.value = true;
  if (isFirstPage) stopped.value = undefined; // it belongs to another search
  try {
    const { where, communityId } = searched;
    const conditions = await resolveFilters(conditionsOf(filters.peek()), values, communityId);
    if (request !== lastRequest) return;
    if ("filter" in conditions) return clearResults(conditions);
    const page = await read("search.messages", {
      ...(communityId ? { communityId } : { groupId: where.id }),
      ...position,
      ...conditions,
      q: query,
      exclude,
      limit: pageSize,
    });
    if (request !== lastRequest) return;
    const found = page.messages;
    nextPage = { offset: offset + found.length, continuationToken };
    batch(() => {
      // Pages overlap if a message has arrived in between, and after a continuation.
      const before = isFirstPage ? [] : (results.peek() ?? []);
      const known = new Set(before.map(({ id }) => id));
      results.value = [...before, ...found.filter(({ id }) => !known.has(id))];
      hasNextPage.value = found.length === pageSize;
      // If a later page gets further, its offset can skip matches. So the first stop counts.
      if (!offset || !stopped.peek()) stopped.value = page.continuationToken ? page : undefined;
      failure.value = refusedFilter.value = undefined;
    });
  } catch (reason) {
    if (request === lastRequest) failure.value = reason as Failure;
  } finally {
    if (request === lastRequest) busy.value = false;
  }
}

function clearResults(because?: RefusedFilter) {
  batch(() => {
    results.value = failure.value = stopped.value = undefined;
    busy.value = hasNextPage.value = false;
    refusedFilter.value = because;
  });
}

const conditionsOf = ({ channel, author, files, age }: Filters): Conditions => ({
  channelIds: channel?.id,
  authorIds: author?.id,
  ...(files && filesCondition(files)),
  after: age && startOfDay(ages[age]).toISOString(),
});

on("updateMessage", ({ message }) => {
  if (results.peek()?.some(({ id }) => id === message.id))
    results.value = results.peek()?.map((old) => (old.id === message.id ? { ...old, ...message } : old));
});
on("deleteMessage", ({ messageId }) => {
  if (results.peek()?.some(({ id }) => id === messageId))
    results.value = results.peek()?.filter(({ id }) => id !== messageId);
});
