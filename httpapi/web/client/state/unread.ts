import { type Signal, signal } from "@preact/signals";
import { command, on, onResync, read } from "../wire/connection";
import type { Unread as Counted, Message, StartChannel, StartGroup } from "../wire/types";
import { blocked } from "./block";
import { type Conversation, conversationFields, conversationOf } from "./conversation";
import { hasInitialData, onInitialData } from "./initial-data";
import { loadable } from "./loader";
import { me } from "./me";

/** How much of a conversation the user has not read. */
export interface Unread {
  /** For a channel out of focus, this says only whether there are any: see `announced`. */
  messages: number;
  mentions: number;
  /** The last message that the user has read; undefined: none. */
  lastRead?: string;
}

const nothingUnread: Unread = { messages: 0, mentions: 0 };
const entries = new Map<string, Signal<Unread>>();

/** Returns the signal with the unread messages of a conversation. It is created at the first call. */
function unreadSignal(id: string): Signal<Unread> {
  let unread = entries.get(id);
  if (!unread) {
    unread = signal(nothingUnread);
    entries.set(id, unread);
  }
  return unread;
}

export const unreadOf = (id: string) => unreadSignal(id).value;

/** The same, for code that must not run again when the value changes. */
export const peekUnread = (id: string) => unreadSignal(id).peek();

/** Whether the user is looking at this page: its window has the focus and is visible. */
const isAttentive = signal(document.hasFocus());
const updateAttention = () => {
  isAttentive.value = document.hasFocus() && !document.hidden;
};
addEventListener("focus", updateAttention);
addEventListener("blur", updateAttention);
document.addEventListener("visibilitychange", updateAttention);

/** The conversation whose newest message is in view, if any. The message list sets it. */
export const endInView = signal<string | undefined>(undefined);

/** Whether the user sees new messages of a conversation at once, so that they count as read. */
export const isWatched = (id: string) => isAttentive.value && endInView.value === id;

let resolveKnown: () => void;
/** Resolves when the unread counts are loaded for the first time. */
export const unreadKnown = new Promise<void>((resolve) => {
  resolveKnown = resolve;
});

/**
 * The channels out of focus that have turned unread. The server says so once, and again only after the channel was read
 * or in focus. So they have at least one unread message until then, even if an older count that arrives later has none.
 */
const announced = new Set<string>();
onResync(() => announced.clear());

function setUnread(id: string, unread: Unread) {
  unreadSignal(id).value = announced.has(id) && !unread.messages ? { ...unread, messages: 1 } : unread;
}

/** Replaces all counts. Conversations that are missing have no unread messages. */
function setCounts(counts: Counted[]) {
  const present = new Set<string>();
  for (const count of counts) {
    const id = count.channelId ?? count.directMessageGroupId ?? "";
    present.add(id);
    setUnread(id, unreadFrom(count));
  }
  for (const id of entries.keys()) if (!present.has(id)) setUnread(id, nothingUnread);
  resolveKnown();
}

/** Whether the initial data and the events since then aren't enough to know all counts. */
let needsCounts = false;
const allCounts = loadable({
  subject: "unread",
  enabled: () => needsCounts && hasInitialData(),
  load: () => read("receipt.counts", {}),
});
allCounts.follow(setCounts);

/** Loads all counts, with retries, after a request for some of them has failed. */
function recountAll() {
  needsCounts = true;
  allCounts.invalidate();
}

onInitialData(({ communities, directMessages }) => {
  // With thousands of channels, the initial data lacks those of some communities.
  needsCounts = communities.some(({ channels }) => !channels);
  if (!needsCounts)
    allCounts.fill([...communities.flatMap(({ channels }) => channels ?? []), ...directMessages].map(countOf));
});

const countOf = ({ id, unread, mentions, lastReadMessageId }: StartChannel | StartGroup): Counted => ({
  channelId: id,
  unreadCount: unread,
  mentionCount: mentions,
  lastReadMessageId: lastReadMessageId ?? undefined,
});

on("unread", ({ unread }, { ch = "" }) => {
  const id = ch.slice(ch.indexOf(":") + 1);
  // An older server also sends the event for messages that don't count. It can also arrive after the channel has opened.
  if (!unread || isWatched(id)) return;
  announced.add(id);
  setUnread(id, peekUnread(id));
});

/** Fetches the exact counts of a channel that has come into focus, if it has turned unread before. */
export async function countExactly(channelId: string) {
  if (!announced.delete(channelId)) return;
  await read("receipt.count", { channelId }).then((count) => {
    if (!isWatched(channelId)) setUnread(channelId, unreadFrom(count)); // otherwise the user has read it meanwhile
  }, recountAll);
}

/** Counts a new message as unread, unless the user sees it now, has written it or has blocked its author. */
function countMessage({ message }: { message: Message }) {
  const { id } = conversationOf(message);
  if (message.authorId === me.peek()?.id || isWatched(id) || blocked.peek()?.has(message.authorId ?? "")) return;
  const unread = unreadSignal(id);
  unread.value = { ...unread.peek(), messages: unread.peek().messages + 1 };
}
on("newMessage", countMessage);
on("newDirectMessage", countMessage);

/** The notifications that count as mentions. */
const mentions = new Set(["USER_MENTION", "SPECIAL_MENTION", "DIRECT_MESSAGE"]);

on("newNotification", ({ type, channelId, directMessageGroupId }) => {
  const { id } = conversationOf({ channelId, directMessageGroupId });
  if (!mentions.has(type) || isWatched(id)) return;
  const unread = unreadSignal(id);
  unread.value = { ...unread.peek(), mentions: unread.peek().mentions + 1 };
});

// What the user has read since the last request, and what the server knows, by conversation.
const unsent = new Map<string, { where: Conversation; messageId: string }>();
const sent = new Map<string, string>();
let timer = 0;
/** The server is informed at most once in this time, in ms. */
const sendInterval = 1000;

/** The conversation that the user has marked as unread. It does not become read again until he leaves it. */
let markedUnread: string | undefined;

/** Marks a message and all newer ones as unread, on all devices. */
export async function markUnreadFrom(where: Conversation, messageId: string) {
  markedUnread = where.id;
  unsent.delete(where.id);
  await command("receipt.markUnread", { messageId, ...conversationFields(where) });
}

on("unreadUpdated", (count) => {
  const { id } = conversationOf(count);
  sent.delete(id);
  setUnread(id, unreadFrom(count));
});

/** Call it when the user leaves a conversation. When he returns, messages that he has marked as unread become read. */
export function endMarkedUnread(id: string) {
  if (markedUnread === id) markedUnread = undefined;
}

const unreadFrom = ({ unreadCount, mentionCount, lastReadMessageId }: Counted): Unread => ({
  messages: unreadCount,
  mentions: mentionCount,
  lastRead: lastReadMessageId,
});

/** Marks everything up to a message as read, on all devices. */
export function markRead(where: Conversation, messageId: string) {
  if (markedUnread === where.id) return;
  const unread = unreadSignal(where.id);
  const { messages, mentions, lastRead } = unread.peek();
  if (lastRead === messageId && messages + mentions === 0) return;
  unread.value = { messages: 0, mentions: 0, lastRead: messageId };
  announced.delete(where.id);
  unsent.set(where.id, { where, messageId });
  if (!timer) timer = setTimeout(sendReceipts, sendInterval / 4);
}

/** Informs the server what the user has read, and again after an interval while there is more. */
function sendReceipts() {
  timer = unsent.size > 0 ? setTimeout(sendReceipts, sendInterval) : 0;
  for (const [id, { where, messageId }] of unsent) {
    sent.set(id, messageId);
    // If this fails, the next receipt covers it.
    read("receipt.mark", { lastReadMessageId: messageId, ...conversationFields(where) }).catch(() => undefined);
  }
  unsent.clear();
}

on("readReceiptUpdated", ({ lastReadMessageId, ...place }) => {
  if ("userId" in place && place.userId !== me.peek()?.id) return; // how far somebody else has read
  const where = conversationOf(place);
  const { id } = where;
  // This device has sent it, or knows it already.
  const isKnown = sent.get(id) === lastReadMessageId || peekUnread(id).lastRead === lastReadMessageId;
  if (!announced.delete(id) && isKnown) return;
  if (isWatched(id) && markedUnread !== id) return;
  endMarkedUnread(id);
  void read("receipt.count", conversationFields(where)).then((count) => setUnread(id, unreadFrom(count)), recountAll);
});

/** Fetches the number of mentions again, because the user can also read them in the inbox. */
export const recountMentions = () => read("receipt.counts", {}).then(setMentions, recountAll);

/** Conversations that are missing have no unread messages. */
function setMentions(counts: Counted[]) {
  const mentionsIn = new Map(
    counts.map((count) => [count.channelId ?? count.directMessageGroupId, count.mentionCount]),
  );
  for (const [id, unread] of entries) {
    const mentions = mentionsIn.get(id) ?? 0;
    if (unread.peek().mentions !== mentions) unread.value = { ...unread.peek(), mentions };
  }
}
