import { signal } from "@preact/signals";
import { maxUnreadInPage } from "../sdk/limits";
import type { Message } from "../sdk/types";
import { focus, on, onResync, read, reportGap } from "../wire/connection";
import { blocked } from "./block";
import { crowdDelay } from "./community-permission";
import { type Conversation, conversationOf } from "./conversation";
import { historyOf, openingPageOf } from "./history";
import { untilInSync } from "./initial-data";
import { me } from "./me";
import { roleSummaries } from "./member-role";
import { panel } from "./panel";
import { onReactions, replaceBy } from "./reaction";
import { type ReadingPosition, readingPositionIn } from "./reading-position";
import { withoutQuoteOf, withQuoteOf } from "./reply";
import { isRefusal } from "./resource";
import { route } from "./route";
import { countExactly, countWithPage, peekUnread, recount, unreadKnown } from "./unread";
import { MessageWindow } from "./window";

// The conversations that were open last stay in memory. Their channels stay in focus, so that they remain up to date.
const maxTimelines = 8;
const timelines = new Map<string, MessageWindow>();
let community: string | undefined;
/** The timeline that the user hasn't opened yet. There is only one, so that guesses don't displace the others. */
let prefetched = "";

/** Returns the messages of the conversation that the user opens, and releases memory of the others. */
export function timelineOf(where: Conversation, communityId?: string): MessageWindow {
  const timeline = timelines.get(where.id) ?? newTimeline(where);
  if (prefetched === where.id) prefetched = "";
  timelines.delete(where.id);
  timelines.set(where.id, timeline); // moves it to the end of the map, so that the oldest comes first
  for (const [id, old] of timelines) if (id !== where.id) old.release(readingPositionIn(id)?.messageId);
  keepNewest(maxTimelines);
  timeline.isOpening.value = true;
  timeline.lastSeen.value = undefined;
  community = communityId;
  focus(channelIds(), community);
  if (timeline.loaded.peek()) scrollToStart(timeline, readingPositionIn(where.id));
  return timeline;
}

/** Loads a conversation that the user may open next. Events keep it up to date, and only a shown list marks it as read. */
export function prefetchTimeline(where: Conversation, communityId?: string) {
  if (timelines.has(where.id) || readingPositionIn(where.id) || isPaused.peek()) return;
  dropTimeline(prefetched);
  prefetched = where.id;
  const timeline = newTimeline(where);
  timelines.set(where.id, timeline);
  focus(channelIds(), community);
  void loadOpening(timeline, communityId);
}

let changeHandler: (() => void) | undefined;

export function onTimelineChange(handler: () => void) {
  changeHandler = handler;
}

function newTimeline(where: Conversation): MessageWindow {
  const timeline = new MessageWindow(where, historyOf(where));
  for (const state of [timeline.rows, timeline.failure]) state.subscribe(() => changeHandler?.());
  return timeline;
}

/** The newest messages of a conversation, if events keep them up to date. There are none after a refusal. */
export function currentRows(id: string): readonly Message[] | undefined {
  const timeline = timelines.get(id);
  const failure = timeline?.failure.peek();
  if (failure && isRefusal(failure)) return [];
  return timeline?.hasNewest && !paused.includes(id) ? timeline.rows.peek() : undefined;
}

export const isTimelineLoading = (id: string) => id !== prefetched && !!timelines.get(id)?.isLoading;

function keepNewest(count: number) {
  dropTimeline(prefetched);
  prefetched = "";
  for (const id of [...timelines.keys()].slice(0, -count)) dropTimeline(id);
}

function dropTimeline(id: string) {
  timelines.delete(id);
  positions.delete(id);
}

/** A truncated link names a malformed id. With that in focus, the server would refuse the connection. */
const isWellFormed = (id: string) => /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(id);

const channelIds = () =>
  [...timelines].filter(([id, t]) => t.conversation.kind === "channel" && isWellFormed(id)).map(([id]) => id);

/** A page that is hidden for this time, in ms, takes its channels out of focus, because no one sees their messages. */
const pauseAfter = 30_000;
let pauseTimer = 0;
/** The channels that have missed events during such a pause. */
let paused: string[] = [];
export const isPaused = signal(false);

/** Pauses the channels of a hidden page, and catches up with them when the page is visible again. */
export function followVisibility() {
  clearTimeout(pauseTimer);
  if (document.hidden) pauseTimer = setTimeout(pause, pauseAfter);
  else for (const id of paused.splice(0)) catchUp(id);
  isPaused.value = paused.length > 0;
}
document.addEventListener("visibilitychange", followVisibility);
followVisibility();

function pause() {
  keepNewest(1); // the others load again when the user opens them
  paused = channelIds();
  isPaused.value = paused.length > 0;
  focus([], community);
}

function catchUp(id: string) {
  focus(channelIds(), community);
  positions.delete(id);
  void countExactly(id);
  reportGap(id);
}

function messageAfter(timeline: MessageWindow, messageId?: string): string | undefined {
  const rows = timeline.rows.peek();
  const index = rows.findIndex(({ id }) => id === messageId);
  return index < 0 ? undefined : rows[index + 1]?.id;
}

/** Makes the list scroll to where the user has left it, or else to the first unread message, if that is loaded. */
function scrollToStart(timeline: MessageWindow, leftAt?: ReadingPosition, firstByCount?: string) {
  const { messages, lastRead } = peekUnread(timeline.conversation.id);
  const first = messages > 0 ? (messageAfter(timeline, lastRead) ?? firstByCount) : undefined;
  timeline.firstUnread.value = first;
  if (leftAt && timeline.has(leftAt.messageId)) timeline.target.value = leftAt;
  else if (first) timeline.target.value = { messageId: first };
}

/** The messages of a conversation that are loaded, oldest first. */
export const loadedRows = (where: Conversation): readonly Message[] => timelines.get(where.id)?.rows.peek() ?? [];

/** Counts the times that events were lost. */
let gaps = 0;

/** Loads the first page with its unread count and its people, in one round trip. */
function loadOpening(timeline: MessageWindow, communityId?: string) {
  const roles = communityId ? roleSummaries(communityId) : undefined;
  async function load(): ReturnType<typeof openingPageOf> {
    void roles?.settled(); // for the colors of names
    const page = await openingPageOf(timeline.conversation);
    const gapsBefore = gaps;
    await Promise.all([untilInSync(), unreadKnown, blocked.settled(), page.unread && roles?.settled()]);
    return gaps === gapsBefore ? page : load();
  }
  return timeline.begin(() => countWithPage(timeline.conversation, load()));
}

/** Loads the messages at which the user has left, or else the first unread ones, or else the newest. */
export const openTimeline = (timeline: MessageWindow) => timeline.open(() => loadStart(timeline));

async function loadStart(timeline: MessageWindow) {
  const leftAt = readingPositionIn(timeline.conversation.id);
  const wasLoaded = timeline.loaded.peek();
  if (!wasLoaded && !leftAt) await loadOpening(timeline, community);
  if (!timeline.loaded.peek()) await untilInSync(); // the counts from before an outage don't say where to open it
  await unreadKnown;
  await countExactly(timeline.conversation.id);
  const { messages, lastRead } = peekUnread(timeline.conversation.id);
  const showsUnread = wasLoaded && timeline.atEnd.peek() && (messages === 0 || timeline.firstUnread.peek());
  if (leftAt ? timeline.has(leftAt.messageId) : showsUnread) return;
  // Another load would wait behind the adjacent page, which the list has requested by now.
  const isCurrent = !wasLoaded || !(timeline.isStale.peek() || timeline.atEnd.peek());
  if (isCurrent && !leftAt && messages > 0 && lastRead && timeline.has(lastRead)) return scrollToStart(timeline);
  if (leftAt) await timeline.goTo(leftAt.messageId, leftAt).catch(() => timeline.toEnd());
  else if (messages > maxUnreadInPage && lastRead) await timeline.goTo(lastRead).catch(() => timeline.toEnd());
  else await timeline.toEnd();
  if (!timeline.loaded.peek() && lastRead) timeline.lastSeen.value = { id: lastRead }; // for the next attempt
  // The last read message is deleted, or the DM is new. A channel that the user has never read starts at its end.
  const lacksLastRead = lastRead ? !timeline.has(lastRead) : timeline.conversation.kind === "group";
  scrollToStart(timeline, leftAt, lacksLastRead && !leftAt ? await timeline.firstOfNewest(messages) : undefined);
}

/** Scrolls back to an earlier position, or opens the conversation anew if that message is deleted. */
export const returnTo = (timeline: MessageWindow, position: ReadingPosition) =>
  timeline.open(() => {
    void countExactly(timeline.conversation.id);
    return timeline.goTo(position.messageId, position).catch(() => loadStart(timeline));
  });

/** Scrolls to a message. For a reply it scrolls to the first message of the thread, and opens the thread. */
export const openMessage = (timeline: MessageWindow, messageId: string) =>
  timeline.open(() => loadMessage(timeline, messageId));

async function loadMessage(timeline: MessageWindow, messageId: string) {
  void countExactly(timeline.conversation.id);
  const request = route.peek();
  await timeline.goTo(messageId, { highlight: true }).catch(() => undefined);
  if (timeline.has(messageId)) return;
  const { parentMessageId } = await read("message.get", { id: messageId }); // the timeline does not contain replies
  await timeline.goTo(parentMessageId ?? messageId, { highlight: true });
  if (parentMessageId && route.peek() === request)
    panel.value = { show: "thread", parentId: parentMessageId, replyId: messageId };
}

type StreamPosition = { ep?: number; seq?: number };
type EventFields = { channelId?: string | null; directMessageGroupId?: string | null };
const timelineFor = (event: EventFields) => timelines.get(conversationOf(event).id);

const handleMessage = ({ message }: { message: Message }, frame: StreamPosition) => {
  refreshAfterGap(message, frame); // first, or the message would count as seen, with the missing ones before it
  if (!message.parentMessageId) timelineFor(message)?.add(message);
};
on("newMessage", handleMessage);
on("newDirectMessage", handleMessage);
on("updateMessage", ({ message }) => timelineFor(message)?.change(message.id, replaceBy(message)));
on("deleteMessage", (event) => timelineFor(event)?.remove(event.messageId));
on("updateMessage", ({ message }) => timelineFor(message)?.changeEach(withQuoteOf(message)));
on("deleteMessage", (event) => timelineFor(event)?.changeEach(withoutQuoteOf(event.messageId)));
on("threadReplyCountUpdated", ({ parentMessageId, replyCount, lastReplyAt, ...event }) =>
  timelineFor(event)?.change(parentMessageId, (message) => ({ ...message, replyCount, lastReplyAt })),
);
on("messagePinned", ({ messageId, channelId, pinnedAt, pinnedBy }) =>
  timelineFor({ channelId })?.change(messageId, (message) => ({ ...message, pinned: true, pinnedAt, pinnedBy })),
);
on("messageUnpinned", ({ messageId, channelId }) =>
  timelineFor({ channelId })?.change(messageId, (message) => ({
    ...message,
    pinned: false,
    pinnedAt: null,
    pinnedBy: null,
  })),
);
onReactions((where, change) => timelineFor(where)?.change(where.messageId, change));

// A channel that becomes private stays in the lists of those who manage channels. Only a request tells that they are out.
on("channelDeleted", ({ channelId }) => void timelines.get(channelId)?.refresh());

/** Asks again for the conversations that the user was not allowed to read. */
function retryRefused() {
  for (const timeline of timelines.values()) {
    const failure = timeline.failure.peek();
    if (failure && isRefusal(failure)) void timeline.refresh();
  }
}
on("channelCreated", ({ channel }) => {
  if (timelines.get(channel.id)?.loaded.peek()) reportGap(channel.id); // it was hidden from the user for a while
  retryRefused();
});
on("channelUpdated", retryRefused);
on("roleUpdated", retryRefused);
on("roleAssigned", ({ userId }) => userId === me.peek()?.id && retryRefused());

// Only the server knows which messages and reactions were the account's.
on("userRestored", () => {
  for (const id of timelines.keys()) setTimeout(reportGap, crowdDelay(community ?? ""), id);
});

onResync(() => {
  gaps++;
  positions.clear();
  for (const timeline of timelines.values())
    if (timeline.loaded.peek() || timeline.failure.peek()) void timeline.refresh();
});
on("gap", ({ messages, changes }) => {
  gaps++;
  const missed = new Set([...messages, ...changes].map((stream) => stream.slice(stream.indexOf(":") + 1)));
  for (const [id, timeline] of timelines) if (missed.has(id) && timeline.loaded.peek()) void loadMissed(timeline);
});

async function loadMissed(timeline: MessageWindow) {
  await timeline.refreshAnew();
  if (timeline.unseen().length > 0) recount(timeline.conversation); // no event has counted them
}

// The messages and replies of a conversation are numbered without a gap. If a number is missing, or another server
// process has taken over the conversation (a new epoch), messages may have been lost.
const positions = new Map<string, { ep: number; seq: number }>();
const refreshAfterGap = (event: EventFields, { ep, seq }: StreamPosition) => {
  const { id } = conversationOf(event);
  const timeline = timelines.get(id);
  if (!timeline || ep === undefined || seq === undefined) return;
  const last = positions.get(id);
  positions.set(id, { ep, seq });
  if (last && (last.ep !== ep || seq > last.seq + 1) && timeline.loaded.peek()) void loadMissed(timeline);
};
on("newThreadReply", ({ reply }, frame) => refreshAfterGap(reply, frame));
