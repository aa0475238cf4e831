import { batch, signal } from "@preact/signals";
import type { Conversation } from "../state/conversation";
import type { User } from "../state/user";
import { read } from "../wire/connection";
import type { Failure } from "../wire/failure";
import type { Channel, Message, SearchCommunity } from "../wire/types";

/** A filter for messages with files: any files, or those of one type. */
export type Files = "any" | NonNullable<SearchCommunity["fileType"]>;

/** The options for the age of a message, in days. */
export const ages = { day: 1, week: 7, month: 30, year: 365 };
export type Age = keyof typeof ages;

/** The filters of a search. */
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
/** The messages that were found; undefined before the first search. */
export const results = signal<readonly SearchResult[] | undefined>(undefined);
/** Whether `results` has all messages that the server can find. */
export const complete = signal(true);
export const busy = signal(false);
export const failure = signal<Failure | undefined>(undefined);
/** The id of the result that the user is looking at. */
export const shown = signal<string | undefined>(undefined);
export const scope = signal<Scope | undefined>(undefined);

const pageSize = 25;
let lastRequest = 0;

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
      results.value = shown.value = undefined;
    });
  }
  scope.value = next;
}

/** Starts the search, with the first page of results. */
export async function search() {
  await load(0);
}

/** Loads the next page of results. */
export async function loadMore() {
  if (!busy.peek() && !complete.peek()) await load(results.peek()?.length ?? 0);
}

async function load(offset: number) {
  const request = ++lastRequest;
  const query = typed.peek().trim();
  const searched = scope.peek();
  if (!query || !searched) {
    batch(() => {
      results.value = failure.value = undefined;
      busy.value = false;
    });
    return;
  }
  busy.value = true;
  try {
    const found = await requestPage(searched, query, offset);
    if (request !== lastRequest) return;
    batch(() => {
      // If a message has arrived since the last page, the pages overlap.
      const before = offset ? (results.peek() ?? []) : [];
      const known = new Set(before.map(({ id }) => id));
      results.value = [...before, ...found.filter(({ id }) => !known.has(id))];
      complete.value = found.length < pageSize;
      failure.value = undefined;
    });
  } catch (reason) {
    if (request === lastRequest) failure.value = reason as Failure;
  } finally {
    if (request === lastRequest) busy.value = false;
  }
}

function requestPage({ where, communityId }: Scope, query: string, offset: number): Promise<SearchResult[]> {
  const { channel, author, files, age } = filters.peek();
  const conditions = {
    q: query,
    offset,
    limit: pageSize,
    authorId: author?.id,
    hasAttachment: files ? ("true" as const) : undefined,
    fileType: files === "any" ? undefined : files,
    after: age && new Date(Date.now() - ages[age] * 86_400_000).toISOString(),
  };
  if (communityId) return read("search.community", { communityId, channelId: channel?.id, ...conditions });
  return read("search.group", { groupId: where.id, ...conditions });
}
