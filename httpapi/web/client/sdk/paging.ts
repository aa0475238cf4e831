import type { Operations } from "./types.js";

type In<K extends keyof Operations> = Operations[K]["in"];
type Out<K extends keyof Operations> = Operations[K]["out"];

const afterLast =
  <Entry>(fieldsFor: (last: Entry) => object) =>
  (page: Entry[]) =>
    page.length > 0 && fieldsFor(page.at(-1) as Entry);

const byId = afterLast<{ id: string }>(({ id }) => ({ continuationToken: id }));
const byUser = afterLast<{ userId: string }>(({ userId }) => ({ continuationToken: userId }));
const byCreation = afterLast<{ createdAt: string; id: string }>(({ createdAt, id }) => ({
  continuationToken: `${createdAt},${id}`,
}));
const byJoining = afterLast<{ joinedAt: string; id: string }>(({ joinedAt, id }) => ({ after: `${joinedAt},${id}` }));
const byOffset = (entries: unknown[], { offset }: { offset?: number | null }) =>
  entries.length > 0 && { offset: (offset ?? 0) + entries.length };

/** For the lists whose replies have no continuationToken: the fields that request the next page, or false. */
const nextPage = {
  "channelmember.list": byJoining,
  "clip.list": byId,
  "clip.ofUser": byId,
  "dm.pins": byId,
  "instanceRole.users": byUser,
  "invite.list": byCreation,
  "member.list": byJoining,
  "moderation.bans": byCreation,
  "moderation.deafened": byCreation,
  "moderation.mutes": byCreation,
  "moderation.timeouts": byCreation,
  "notification.list": (page, request) => byOffset(page.notifications, request),
  "pin.list": byId,
  "role.users": byUser,
  "saved.list": byOffset,
  // A search has a token only if it has stopped early.
  "search.messages": ({ messages, continuationToken }, request) =>
    continuationToken ? { continuationToken, offset: 0 } : byOffset(messages, request),
} satisfies { [K in keyof Operations]?: (page: Out<K>, request: In<K>) => object | false };

/** The operations that return a list in pages. */
export type PagedOperation =
  | keyof typeof nextPage
  | Exclude<
      { [K in keyof Operations]: "continuationToken" extends keyof In<K> & keyof Out<K> ? K : never }[keyof Operations],
      "audit.undo"
    >;

const byToken = ({ continuationToken }: { continuationToken?: string | null }) =>
  Boolean(continuationToken) && { continuationToken };

/** Requests one page after the other. The last one may be empty. */
export async function* pagesOf<K extends PagedOperation>(
  op: K,
  first: In<K>,
  load: (request: In<K>) => Promise<Out<K>>,
): AsyncGenerator<Out<K>, void> {
  const next = ((nextPage as Record<string, unknown>)[op] ?? byToken) as (page: Out<K>, of: In<K>) => object | false;
  for (let request = first; ;) {
    const page = await load(request);
    const fields = next(page, request); // before the caller can change the page
    yield page;
    if (!fields) return;
    request = { ...request, ...fields };
  }
}
