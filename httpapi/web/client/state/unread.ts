import { effect, type Signal, signal, untracked } from "@preact/signals";
import type { Unread as Counted, Message, StartChannel, StartGroup } from "../sdk/types";
import { command, isInFocus, notify, on, onResync, read, repeatUnread } from "../wire/connection";
import { blocked } from "./block";
import { crowdDelay } from "./community-permission";
import { type Conversation, conversationFields, conversationOf } from "./conversation";
import { historyOf } from "./history";
import { hasInitialData, onInitialData } from "./initial-data";
import { loadable } from "./loader";
import { me } from "./me";
import { isForUser, mentionCounts, removeUnread, type UnreadItem, unreadItems, unreadItemsIn } from "./notification";
import { throttled } from "./throttle";

// Events raise the counts. When an event may have lowered one, the client asks the server. TestMarksEqualFreshLoad checks
// that the result is what a new page would show.

/** How much of a conversation the user has not read. */
export interface Unread {
  /** For a channel out of focus, this says only whether there are any. */
  messages: number;
  mentions: number;
  /** The last message that the user has read; undefined: none. */
  lastRead?: string;
}

interface Entry {
  /** The server's last count, and the messages that have arrived since. */
  counted: number;
  lastRead?: string;
  /**
   * The seq of the message with which a channel out of focus has turned unread. The server says so only once, so the channel
   * stays unread even if an older count that arrives later is 0.
   */
  announcedSeq?: number;
}

const entries = new Map<string, Signal<Entry>>();

function entryOf(id: string): Signal<Entry> {
  let entry = entries.get(id);
  if (!entry) {
    entry = signal({ counted: 0 });
    entries.set(id, entry);
  }
  return entry;
}

function update(id: string, change: Partial<Entry>) {
  const entry = entryOf(id);
  entry.value = { ...entry.peek(), ...change };
}

export function unreadOf(id: string): Unread {
  const { counted, announcedSeq, lastRead } = entryOf(id).value;
  return { messages: counted || (announcedSeq ? 1 : 0), mentions: mentionCounts.value.get(id) ?? 0, lastRead };
}

/** Whether marking a conversation as read would change anything, in it or in its threads. */
export const hasUnread = (id: string) => unreadOf(id).messages + unreadItemsIn(id).length > 0;

/** Like `unreadOf`, for code that must not run again when the value changes. */
export const peekUnread = (id: string) => untracked(() => unreadOf(id));

/** Whether the user is looking at this page: its window has the focus and is visible. */
export const isAttentive = signal(document.hasFocus() && !document.hidden);
const updateAttention = () => {
  isAttentive.value = document.hasFocus() && !document.hidden;
};
addEventListener("focus", updateAttention);
addEventListener("blur", updateAttention);
document.addEventListener("visibilitychange", updateAttention);

/** The conversation whose newest messages the user is watching, if any. The message list sets it. */
export const endInView = signal<string | undefined>(undefined);

/** Whether the user sees new messages of a conversation at once. */
export const isWatched = (id: string) => isAttentive.value && endInView.value === id;

/** The conversation that the user has marked as unread. It does not become read again until he leaves it. */
let markedUnread: string | undefined;

export const isMarkedUnread = (id: string) => markedUnread === id;

const isReadAtOnce = (id: string) => isWatched(id) && !isMarkedUnread(id);

// Counts from the server

let resolveKnown: () => void;
/** Resolves when the unread counts are loaded for the first time. */
export const unreadKnown = new Promise<void>((resolve) => {
  resolveKnown = resolve;
});

/** The conversations whose counts must be fetched again, and those for which that is in progress. */
const stale = new Map<string, Conversation>();
const counting = new Set<string>();
/** The stale conversations whose read position has changed while a count was on its way. That count may undo the change. */
const overtaken = new Set<string>();
/** With more stale conversations than this, one request fetches all counts. */
const maxSingleCounts = 5;

interface Mark {
  where: Conversation;
  messageId: string;
}

/** The marks that the server has not confirmed yet, by conversation. Its counts don't include them. */
const unconfirmed = new Map<string, Mark>();

const setCount = (id: string, count?: Counted) =>
  update(id, { counted: count?.unreadCount ?? 0, lastRead: count?.lastReadMessageId });

/** The channels of which the server has only said whether they are unread. */
let uncounted = new Set<string>();
let lastOpened = "";
/** The conversations whose count arrives with their first page, and whether an event has outdated it. */
const opening = new Map<string, { isOutdated: boolean }>();

/** Replaces all counts. Conversations that are missing have no unread messages. */
function setCounts(counts: Counted[]) {
  const byId = new Map(counts.map((count) => [conversationOf(count).id, count]));
  for (const id of new Set([...byId.keys(), ...entries.keys()])) {
    const mark = unconfirmed.get(id);
    if (mark) stale.set(id, mark.where);
    else setCount(id, byId.get(id));
  }
  uncounted = new Set(
    counts.flatMap(({ channelId, unreadCount, lastReadMessageId }) =>
      channelId && (unreadCount || !lastReadMessageId) ? channelId : [],
    ),
  );
  if (!opening.has(lastOpened) && uncounted.delete(lastOpened)) {
    stale.set(lastOpened, { kind: "channel", id: lastOpened });
    overtaken.add(lastOpened); // also a user who watches it needs the read position
  }
  resolveKnown();
  if (stale.size > 0) countStaleSoon();
}

/** Whether the initial data and the events since then aren't enough to know all counts. */
let needsCounts = false;
const allCounts = loadable({
  subject: "unread",
  enabled: () => needsCounts && hasInitialData(),
  load: () => read("receipt.counts", { unread: "any" }),
});
allCounts.follow(setCounts);

/** Loads all counts, with retries. */
function recountAll() {
  needsCounts = true;
  for (const pending of opening.values()) pending.isOutdated = true;
  stale.clear();
  overtaken.clear();
  allCounts.invalidate();
}

onInitialData(({ communities, directMessages }) => {
  // With thousands of channels, the initial data lacks those of some communities.
  needsCounts = communities.some(({ channels }) => !channels);
  if (needsCounts) return;
  const channels = communities.flatMap(({ channels }) => channels ?? []);
  allCounts.fill([
    ...channels.map((channel) => ({ ...countOf(channel), channelId: channel.id })),
    ...directMessages.map((group) => ({ ...countOf(group), directMessageGroupId: group.id })),
  ]);
});

const countOf = ({ unread, mentions, lastReadMessageId }: StartChannel | StartGroup): Counted => ({
  unreadCount: unread,
  mentionCount: mentions,
  lastReadMessageId: lastReadMessageId ?? undefined,
});

async function fetchCount(where: Conversation) {
  const { id } = where;
  const before = entryOf(id).peek();
  const wasUnconfirmed = unconfirmed.has(id); // the count may overtake that mark, and yet be answered after it
  counting.add(id);
  const count = await read("receipt.count", conversationFields(where)).catch(recountAll);
  counting.delete(id);
  if (!count) return;
  const wasMarkedMeanwhile = unconfirmed.has(id) || entryOf(id).peek().lastRead !== before.lastRead;
  if (wasUnconfirmed || wasMarkedMeanwhile) recount(where);
  else setCount(id, count);
}

const countStaleSoon = throttled(countStale, 100, 1000);

function countStale() {
  if (!allCounts.isCurrent) return; // setCounts continues
  if (stale.size > maxSingleCounts) return recountAll();
  for (const [id, where] of stale)
    if (overtaken.has(id) || !isReadAtOnce(id) || entryOf(id).peek().counted) void fetchCount(where);
  stale.clear();
  overtaken.clear();
}

export function recount(where: Conversation) {
  const pending = opening.get(where.id);
  if (pending) pending.isOutdated = true;
  stale.set(where.id, where);
  countStaleSoon();
}

/** Whether a count is on its way that may lack the event that has just arrived. */
const isCounting = (id: string) => counting.has(id) || opening.has(id) || !allCounts.isCurrent;

/** Call it when the user's read position has changed on the server. */
function recountIfOvertaken(where: Conversation) {
  if (!isCounting(where.id)) return;
  overtaken.add(where.id);
  recount(where);
}

/**
 * Lets the next count decide whether a channel is unread. Call it only if the server will announce the channel again.
 * Returns whether it was announced.
 */
function endAnnouncement(id: string): boolean {
  const { counted, announcedSeq } = entryOf(id).peek();
  if (announcedSeq) update(id, { counted: counted || 1, announcedSeq: undefined });
  return !!announcedSeq;
}

function endAllAnnouncements() {
  for (const id of entries.keys()) endAnnouncement(id);
}
onResync(endAllAnnouncements);

/** Fetches the exact count of a channel that has come into focus, if it has turned unread before. */
export async function countExactly(id: string) {
  lastOpened = id;
  const wasUncounted = uncounted.delete(id);
  if (endAnnouncement(id) || wasUncounted) await fetchCount({ kind: "channel", id });
}

/** Like `countExactly`, for a request that returns the count with a page. It must end after the initial data. */
export async function countWithPage<T extends { unread?: Counted }>(
  where: Conversation,
  request: Promise<T>,
): Promise<T> {
  const { id } = where;
  const pending = { isOutdated: false };
  const wasUnconfirmed = unconfirmed.has(id);
  if (endAnnouncement(id)) uncounted.add(id);
  opening.set(id, pending);
  const page = await request.finally(() => opening.get(id) === pending && opening.delete(id));
  if (!page.unread) return page;
  uncounted.delete(id);
  const lacksMark = wasUnconfirmed || unconfirmed.has(id);
  if (!lacksMark) setCount(id, page.unread);
  if (lacksMark || pending.isOutdated) recount(where);
  return page;
}

// Events

/** The conversation of a stream such as "channel:<id>". */
const streamOf = (name = ""): Conversation => ({
  kind: name.startsWith("channel:") ? "channel" : "group",
  id: name.slice(name.indexOf(":") + 1),
});

const isFromBlocked = (authorId?: string | null) => blocked.peek()?.has(authorId ?? "");

on("unread", ({ lastSeq, authorId }, { ch }) => {
  const where = streamOf(ch);
  // The event can arrive after the channel has opened.
  if (isReadAtOnce(where.id) || entryOf(where.id).peek().announcedSeq) return;
  if (!isFromBlocked(authorId)) return update(where.id, { announcedSeq: lastSeq });
  repeatUnreadSoon();
  missedInSilence.add(where.id);
});

/** The channels that a blocked user's message has announced. The server says nothing of the messages that follow it. */
const missedInSilence = new Set<string>();
const repeatUnreadSoon = throttled(
  () => {
    repeatUnread();
    for (const id of missedInSilence) recount({ kind: "channel", id });
    missedInSilence.clear();
  },
  100,
  1000,
);

function countMessage({ message }: { message: Message }) {
  const where = conversationOf(message);
  const { id } = where;
  if (message.authorId === me.peek()?.id || isReadAtOnce(id) || isFromBlocked(message.authorId)) return;
  update(id, { counted: entryOf(id).peek().counted + 1 });
  if (isCounting(id)) recount(where);
}
on("newMessage", countMessage);
on("newDirectMessage", countMessage);

/** Call it when messages of a conversation were deleted. */
function recountIfUnread(where: Conversation) {
  if (entryOf(where.id).peek().counted || isCounting(where.id)) recount(where);
}
on("deleteMessage", (event) => {
  const where = conversationOf(event);
  endAnnouncement(where.id); // it is in focus
  recountIfUnread(where);
});
on("gap", ({ changes }) => {
  for (const stream of changes) recountIfUnread(streamOf(stream));
});

// All members get this event at the same moment, so they ask only if it leaves a doubt.
on("lastMessageDeleted", ({ lastSeq }, { ch }) => {
  const where = streamOf(ch);
  const { announcedSeq } = entryOf(where.id).peek();
  if (announcedSeq && announcedSeq <= lastSeq) return;
  if (lastSeq < 0) endAnnouncement(where.id);
  else update(where.id, { announcedSeq: undefined });
  recountIfUnread(where);
});

/** Call it when other messages count than before. */
function startOver() {
  endAllAnnouncements();
  repeatUnread();
  recountAll();
}
on("blockUpdated", startOver);
on("memberAddedToCommunity", startOver);
on("roleAssigned", ({ userId }) => userId === me.peek()?.id && startOver());
on("roleUnassigned", ({ userId }) => userId === me.peek()?.id && startOver());
on("channelDeleted", ({ channelId }) => update(channelId, { counted: 0, announcedSeq: undefined }));
// The channel may be an old one that the user can read now, like perhaps all other members.
on("channelCreated", ({ communityId, channel: { id } }) => {
  setTimeout(() => recount({ kind: "channel", id }), crowdDelay(communityId));
});
on("dmGroupUpdated", ({ directMessageGroupId: id, userIds }) => {
  if (!userIds.includes(me.peek()?.id ?? "")) update(id, { counted: 0 });
});

on("newNotification", (notice) => {
  const where = conversationOf(notice);
  if (notice.transient || notice.parentMessageId || !isReadAtOnce(where.id)) return;
  const { lastRead } = peekUnread(where.id);
  if (lastRead) markRead(where, lastRead); // no new message follows if an edit has added the mention
  removeUnread(({ id }) => id === notice.notificationId);
  sendMarksSoon(); // the other devices show the notification until then
});

on("unreadUpdated", (count) => {
  const where = conversationOf(count);
  sent.delete(where.id);
  if (unsent.delete(where.id)) unconfirmed.delete(where.id);
  setCount(where.id, count);
  recountIfOvertaken(where);
});

on("readReceiptUpdated", ({ lastReadMessageId, ...place }) => {
  if ("userId" in place && place.userId !== me.peek()?.id) return; // how far somebody else has read
  const where = conversationOf(place);
  const mayBeSuperseded = supersededMarks.delete(where.id);
  if (reconcilePosition(where, lastReadMessageId) && !mayBeSuperseded) endMarkedUnread(where.id);
});

/**
 * Counts again unless the page knows the server's read position already, and returns whether it counts. A mark may get
 * here twice, with its reply and its event, in either order.
 */
function reconcilePosition(where: Conversation, messageId: string | null): boolean {
  const { id } = where;
  const { counted, lastRead } = entryOf(id).peek();
  const isKnown = sent.get(id) === messageId || (lastRead === messageId && !counted);
  sent.delete(id);
  if (!counting.has(id)) recountIfOvertaken(where); // fetchCount notices the marks of this page itself
  if (!endAnnouncement(id) && isKnown) return false;
  recount(where);
  return true;
}

// Marks

/** What the user has read since the last requests: messages by conversation, and threads. */
const unsent = new Map<string, Mark>();
const unsentThreads = new Set<string>();
/** The marks of this page whose events have not arrived yet. Without an echo, the reply stands for the event. */
const sent = new Map<string, string>();
/** The conversations whose next such event may be older than a mark as unread, even if it arrives later. */
const supersededMarks = new Set<string>();
/** The requests that have no answer yet. A busy server can put them off for minutes. */
const unanswered = new Map<Mark, Promise<unknown>>();

const sendMarksSoon = throttled(sendMarks, 250, 1000);
/**
 * For a user who follows a channel. In a crowd, a mark for each message would be most of the traffic, and with a fixed
 * interval all marks would arrive together.
 */
const reportProgressLater = throttled(reportProgress, 250, 8000 + Math.random() * 4000);

/** A mark without a reply costs a cluster half as much. It may get lost, so it stays in `unsent`. */
function reportProgress() {
  const mark = unsent.get(endInView.peek() ?? "");
  if (mark)
    notify("receipt.mark", { lastReadMessageId: mark.messageId, echo: false, ...conversationFields(mark.where) });
}

// The user has stopped following.
effect(() => {
  endInView.value;
  if (!isAttentive.value)
    untracked(sendMarks); // the timers of a hidden page may never run
  else if (unsent.size > 0) sendMarksSoon();
});
addEventListener("pagehide", sendMarks);

function sendMarks() {
  for (const mark of unsent.values()) void sendMark(mark);
  // Never repeated after an outage, because it would include the replies that have arrived since.
  for (const parentMessageId of unsentThreads)
    command("notification.readThread", { parentMessageId }).catch(() => unreadItems.invalidate());
  unsent.clear();
  unsentThreads.clear();
}

async function sendMark(mark: Mark) {
  const { where, messageId: lastReadMessageId } = mark;
  sent.set(where.id, lastReadMessageId);
  // Only the echo makes the server announce a channel out of focus again. A mark with an echo is also answered
  // sooner, and markUnreadFrom waits for that.
  const echo = isInFocus(where.id) && !isMarkedUnread(where.id) ? false : undefined;
  const request = read("receipt.mark", { lastReadMessageId, echo, ...conversationFields(where) }).catch(() => {
    recount(where);
    unreadItems.invalidate();
  });
  unanswered.set(mark, request);
  const receipt = await request;
  unanswered.delete(mark);
  if (unconfirmed.get(where.id) === mark) unconfirmed.delete(where.id);
  if (!receipt || echo !== false) return;
  if (entryOf(where.id).peek().announcedSeq) repeatUnread(); // the channel has left the focus meanwhile
  reconcilePosition(where, receipt.lastReadMessageId);
}

/** The mentions that were marked as read later than their messages. If an edit has added one, the user may not have seen it. */
const earlierMentions = signal<readonly UnreadItem[]>([]);

export const earlierMentionsIn = (id: string) => earlierMentions.value.filter((item) => conversationOf(item).id === id);

export function dismissEarlierMention(messageId?: string | null) {
  earlierMentions.value = earlierMentions.peek().filter((item) => item.messageId !== messageId);
}
on("deleteMessage", ({ messageId }) => dismissEarlierMention(messageId));

/** Marks everything up to a message as read, on all devices. Threads stay unread until they are opened. */
export function markRead(where: Conversation, messageId: string) {
  const { id } = where;
  const { messages, lastRead } = peekUnread(id);
  const covered = untracked(() => unreadItemsIn(id)).filter((item) => !item.parentMessageId);
  const isCaughtUp = messages === 0 && !covered.some(isForUser);
  if (markedUnread === id || (lastRead === messageId && isCaughtUp)) return;
  // IDs grow with time, except imported ones. After such a message, any mention may count as earlier.
  const earlier = covered.filter((item) => isForUser(item) && item.messageId && lastRead && item.messageId <= lastRead);
  if (earlier.length > 0) earlierMentions.value = [...earlierMentions.peek(), ...earlier];
  entryOf(id).value = { counted: 0, lastRead: messageId };
  removeUnread((item) => covered.includes(item));
  const mark = { where, messageId };
  unsent.set(id, mark);
  unconfirmed.set(id, mark);
  const isFollowing = where.kind === "channel" && isCaughtUp && untracked(() => isWatched(id));
  if (isFollowing) reportProgressLater();
  else sendMarksSoon();
}

/** Marks the notifications about the replies in a thread as read, on all devices. */
export function markThreadRead(parentMessageId: string) {
  removeUnread((item) => item.parentMessageId === parentMessageId);
  unsentThreads.add(parentMessageId);
  sendMarksSoon();
}

/** Marks a conversation and its threads as read. It need not be open. */
export async function markConversationRead(where: Conversation) {
  for (const { parentMessageId } of unreadItemsIn(where.id)) if (parentMessageId) markThreadRead(parentMessageId);
  const last = (await historyOf(where).end()).messages.at(-1);
  if (last) await command("receipt.mark", { lastReadMessageId: last.id, ...conversationFields(where) });
}

/** Marks a message and all newer ones as unread, on all devices. */
export async function markUnreadFrom(where: Conversation, messageId: string) {
  markedUnread = where.id;
  const mark = unsent.get(where.id); // without it, the messages before this one would be unread too
  unsent.delete(where.id);
  if (mark) void sendMark(mark);
  const earlier = [...unanswered].filter(([mark]) => mark.where.id === where.id).map(([, request]) => request);
  if (earlier.length > 0 && sent.has(where.id)) supersededMarks.add(where.id);
  await Promise.all(earlier); // a later one would end the mark as unread
  await command("receipt.markUnread", { messageId, ...conversationFields(where) });
}

/** Call it when the user leaves a conversation. When he returns, messages that he has marked as unread become read. */
export function endMarkedUnread(id: string) {
  supersededMarks.delete(id);
  if (markedUnread === id) markedUnread = undefined;
}
