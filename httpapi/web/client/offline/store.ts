import type { Message, PublicUser } from "../sdk/types";
import { inTransaction, offlineKeys, offlinePrefix, resultOf } from "../state/file-store";
import { wasLoggedInKey } from "../state/me";
import { ownsStorage } from "../state/storage-owner";
import { recall } from "../wire/memory";
import { build } from "./client-cache";

// The offline copy in the browser's database, which all tabs share. The key of an entry is a name and the IDs of what it
// is about: "nickname <community> <user>". An entry is deleted as soon as the copy doesn't need one of these IDs.

interface Header {
  user: PublicUser;
  /** Another client may give its values another form; messages have that of the protocol. */
  build: string;
  /** The users that the stored messages show, by conversation. */
  userIds: Record<string, string[]>;
}

const headerKey = `${offlinePrefix}header`;
const pagePrefix = `${offlinePrefix}messages `;

/** Another tab may have logged out, or logged in as someone else. */
const isLoggedIn = ({ id }: PublicUser) => !!recall(wasLoggedInKey) && ownsStorage(id);

export const userIdsIn = (messages: readonly Message[]) => [
  ...new Set(
    messages
      .flatMap(({ authorId, replyTo, spans }) => [authorId, replyTo?.authorId, ...spans.map(({ userId }) => userId)])
      .flatMap((id) => id ?? []),
  ),
];

/** What a tab knows to be up to date. Pages and values that it leaves out stay as they are. */
interface Update {
  user: PublicUser;
  communityIds: string[];
  /** All conversations to keep. */
  pages: Map<string, readonly Message[] | undefined>;
  values: Map<string, unknown>;
}

const pageSize = 50;

/** What this tab has written. It writes nothing twice, because another tab may have stored something newer since. */
let written = new Map<string, unknown>();

export async function writeCopy({ user, communityIds, pages, values }: Update) {
  written = await inTransaction("readwrite", async (store) => {
    const before = await resultOf<Header | undefined>(store.get(headerKey));
    const storedKeys = (await resultOf(store.getAllKeys(offlineKeys()))) as string[];
    const entries = new Map<string, unknown>();
    if (!isLoggedIn(user)) return entries;

    const userIds: Header["userIds"] = {};
    for (const [id, rows] of pages) userIds[id] = rows ? userIdsIn(rows.slice(-pageSize)) : (before?.userIds[id] ?? []);
    const neededIds = new Set([user.id, ...communityIds, ...pages.keys(), ...Object.values(userIds).flat()]);
    const isNeeded = (key: string) => key.split(" ").every((id, i) => i === 0 || neededIds.has(id));
    const isUsable = (key: string) =>
      before?.user.id === user.id && (before.build === build || key.startsWith(pagePrefix));
    const kept = new Set(storedKeys.filter((key) => isNeeded(key) && isUsable(key)));
    for (const key of storedKeys) if (!kept.has(key)) store.delete(key);

    const put = (key: string, source: unknown, value = source) => {
      if (!kept.has(key) || written.get(key) !== source) store.put(value, key);
      entries.set(key, source);
    };
    for (const [id, rows] of pages) if (rows) put(pagePrefix + id, rows, rows.slice(-pageSize));
    for (const [key, value] of values) if (isNeeded(key)) put(offlinePrefix + key, value);
    store.put({ user, build, userIds } satisfies Header, headerKey);
    return entries;
  });
}

/** Returns undefined if the user who is logged in has no copy, or the browser no database. */
const readOwn = <T>(read: (store: IDBObjectStore, user: PublicUser) => Promise<T>) =>
  inTransaction("readonly", async (store) => {
    const header = await resultOf<Header | undefined>(store.get(headerKey));
    return header?.build === build && isLoggedIn(header.user) ? read(store, header.user) : undefined;
  }).catch(() => undefined);

export const readValues = () =>
  readOwn(async (store, user) => {
    const keys = (await resultOf(store.getAllKeys(offlineKeys()))) as string[];
    const values = await resultOf<unknown[]>(store.getAll(offlineKeys()));
    return { user, values: new Map(keys.map((key, i) => [key.slice(offlinePrefix.length), values[i]])) };
  });

export const readPage = (conversationId: string) =>
  readOwn((store) => resultOf<Message[] | undefined>(store.get(pagePrefix + conversationId)));
