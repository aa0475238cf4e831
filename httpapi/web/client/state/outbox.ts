import { computed, signal } from "@preact/signals";
import { elapsed } from "../sdk/clock";
import { type Failure, type FailureFacts, offline } from "../sdk/failure";
import type { CommunitySticker, Message, SendMessage } from "../sdk/types";
import { newUuid } from "../sdk/uuid";
import { command, on, onResync, read } from "../wire/connection";
import { hasUnstored } from "../wire/memory";
import { refusals } from "../wire/refusal";
import { channelOf } from "./channel";
import { type Conversation, conversationFields, conversationOf } from "./conversation";
import { plainText, returnDraft } from "./draft";
import { type DraftSpan, plainSpan } from "./draft-span";
import { me } from "./me";
import { findOutsiders, resolveMentions } from "./mention-lookup";
import { type ReplyTarget, replyTargetOf, setReplyTarget } from "./reply";
import { SharedList } from "./shared-list";
import { canSend, canSendNow } from "./storage-owner";
import { currentUploadsOf as filesOf, forgetFile, moveFiles, removeFile, retryFiles, uploads } from "./upload";

/**
 * A message that the user has sent and the server has not confirmed. "waiting": it needs a connection, or its files are
 * not uploaded yet; "refused": the server does not accept it; "withdrawn": the user has discarded it, but the server may
 * have a copy.
 */
export interface Outgoing {
  /** An id by which the server recognises a message that is sent twice. */
  nonce: string;
  where: Conversation;
  /** The first message of the thread that it replies to. */
  parent?: string;
  /** The message that it replies to inline. */
  reply?: ReplyTarget;
  spans: DraftSpan[];
  sticker?: { id: string; name: string };
  /** It notifies no one. */
  silent?: boolean;
  /** When the user has sent it. */
  at: string;
  state: "waiting" | "sending" | "refused" | "withdrawn";
  /** It was written without a connection, or this isn't its first request. */
  isDelayed?: boolean;
  /** A request with it had no answer, or has none yet. */
  mayBeStored?: boolean;
  /** Its files had expired on the server, and were uploaded again. */
  hasNewFiles?: boolean;
  /** Slow mode, a sending limit or a withdrawal delays the next request until this time, in ms since 1970. */
  after?: number;
  /** The delay is that of a sending limit. Moderators get a report about a user who keeps trying before its end. */
  isLimited?: boolean;
  /** The event with the message has arrived before the reply to the request. */
  arrived?: boolean;
  reason?: FailureFacts;
}

// Any tab may send any message, and more than once: the server knows it by its nonce.
const list = new SharedList<Outgoing>("outbox");
list.migrate("outbox", (message) => [message.nonce, { ...message, isDelayed: true, mayBeStored: true }]);

/** If slow mode delays a message for longer, in ms, the message counts as refused and the user decides what to do. */
const longestSlowMode = 120_000;
/** After waiting this long, in ms, a message no longer shows that its author has read the conversation. */
const longestPromptSend = 3000;
/** A stalled connection may deliver a message this long after it was withdrawn, in ms. So the client looks twice. */
const longestStall = 60_000;
/** How often a tab looks for messages that a closed or frozen tab has left, in ms. */
const takeoverInterval = 10_000;

/** Not stored, because that write would race with the tab that removes the message. */
const arrivedNonces = signal<readonly string[]>([]);
/** The conversations for which this tab has a request in progress, or a timer for the next one. */
const busy = new Set<string>();
const timers = new Map<string, number>();

export const outbox = computed<readonly Outgoing[]>(() =>
  list.items.value
    .filter(({ state }) => state !== "withdrawn")
    .map((message) => ({
      ...message,
      state: message.state === "sending" && !canSend.value ? "waiting" : message.state,
      arrived: message.state !== "refused" && arrivedNonces.value.includes(message.nonce),
    })),
);

/** The outgoing messages of a conversation or thread. */
export const outgoingIn = (where: Conversation, parent?: string) =>
  outbox.value.filter((m) => m.where.id === where.id && m.parent === parent && !m.arrived);

/** The ID that the server has given to each of this tab's requests in progress; undefined if the request fails. */
const answers = new Map<string, Promise<string | undefined>>();

export const answerTo = (nonce: string) => answers.get(nonce);

/** Sends a message with the files and the reply target of its draft, as soon as there is a connection. */
export function sendMessage(where: Conversation, spans: DraftSpan[], parent?: string, silent?: boolean) {
  const nonce = newUuid();
  moveFiles(parent ?? where.id, nonce);
  enqueue({ nonce, where, parent, spans, silent });
}

/** Sends a sticker with the reply target of the draft, whose text and files stay. */
export const sendSticker = (where: Conversation, { id, name }: CommunitySticker, parent?: string) =>
  enqueue({ nonce: newUuid(), where, parent, spans: [], sticker: { id, name } });

function enqueue(message: Omit<Outgoing, "at" | "state">) {
  const draftId = message.parent ?? message.where.id;
  const reply = replyTargetOf(draftId);
  const at = new Date().toISOString();
  setReplyTarget(draftId, undefined);
  list.add(message.nonce, { ...message, reply, at, state: "waiting", isDelayed: !canSendNow() });
  void sendNext(message.where.id);
}

/** Sends a refused message again. */
export function sendAgain(nonce: string) {
  list.update(nonce, { state: "waiting", reason: undefined, after: undefined, hasNewFiles: false });
  sendAll();
}

/** Deletes a message that was not sent, with its files. */
export function deleteOutgoing(nonce: string) {
  if (!list.get(nonce)) return; // another tab has sent it
  if (!list.get(nonce)?.mayBeStored) list.remove(nonce);
  else list.update(nonce, { state: "withdrawn", spans: [], after: undefined });
  for (const { id } of filesOf(nonce)) removeFile(id); // only now, or the message would go out without them
  sendAll();
}

/** Puts a message that was not sent back into the text box in which it was written. */
export function editAgain(nonce: string) {
  const message = list.get(nonce);
  if (!message) return;
  const place = message.parent ?? message.where.id;
  if (message.mayBeStored) uploadAgain(nonce); // the server deletes the files with its copy
  moveFiles(nonce, place);
  returnDraft(place, message.silent ? [plainSpan("@silent "), ...message.spans] : message.spans);
  if (message.reply && message.reason?.errorCode !== "QUOTE_NOT_FOUND") setReplyTarget(place, message.reply);
  deleteOutgoing(nonce);
}

const uploadAgain = (nonce: string) => retryFiles(filesOf(nonce).map(({ id }) => id));

/**
 * Sends the messages of a conversation one after the other, so that they keep their order. It skips messages whose files
 * are not uploaded yet.
 */
async function sendNext(conversationId: string): Promise<void> {
  if (busy.has(conversationId) || !canSendNow()) return;
  const next = list.read().find((message) => message.where.id === conversationId && isInLine(message));
  if (!next) return;
  if (delayOf(next)) return sendLater(conversationId, delayOf(next) + 50); // the clock of the server may differ
  busy.add(conversationId);
  const attempt = next.state === "withdrawn" ? withdraw(next) : send(next);
  answers.set(
    next.nonce,
    attempt.catch(() => undefined),
  );
  const failure = await attempt.then(
    () => undefined,
    (error: Failure) => error,
  );
  answers.delete(next.nonce);
  busy.delete(conversationId);
  if (failure) return sendLater(conversationId, Math.max(1000, refusals.waitAfter(failure)));
  return sendNext(conversationId);
}

function isInLine(message: Outgoing): boolean {
  if (message.state === "withdrawn") return !delayOf(message);
  return message.state !== "refused" && filesOf(message.nonce).every(({ file }) => file);
}

function delayOf({ after = 0 }: Outgoing): number {
  const ms = after - Date.now();
  return ms > 0 && ms <= longestSlowMode ? ms : 0; // longer: the clock was set back
}

function sendLater(conversationId: string, ms: number) {
  clearTimeout(timers.get(conversationId));
  timers.set(conversationId, setTimeout(sendNext, ms, conversationId));
}

function request({ where, parent, nonce }: Outgoing, content: Content) {
  return parent
    ? command("thread.reply", { parentMessageId: parent, nonce, ...content })
    : command("message.send", { ...conversationFields(where), nonce, ...content });
}

type Content = Pick<
  SendMessage,
  "spans" | "attachments" | "stickerIds" | "delayed" | "silent" | "replyToId" | "silentReply"
>;

/** Makes one attempt, and returns the ID of the message if it's stored. It throws only failures that may pass. */
async function send(message: Outgoing): Promise<string | undefined> {
  let id: string | undefined;
  const { nonce, reply, silent, sticker } = message;
  // The server would refuse it too, and count that as pushing.
  const earlier = hasLinkOrFile(message) && ofSameCommunity(message).find(waitsForLinks);
  if (earlier) {
    list.update(nonce, { state: "refused", reason: earlier.reason, isLimited: true, after: earlier.after });
    return;
  }
  // The user may discard it at any time, also in another tab.
  const isWanted = () => (list.get(nonce)?.state ?? "withdrawn") !== "withdrawn";
  list.update(nonce, { state: "sending", after: undefined, isLimited: false, isDelayed: true, mayBeStored: true });
  try {
    const attachments = filesOf(nonce).flatMap(({ file }) => file ?? []);
    const spans = await resolveMentions(message.where, message.spans);
    if (!isWanted()) return;
    if (!canSendNow()) throw offline();
    const delayed = message.isDelayed || elapsed(Date.parse(message.at)) > longestPromptSend || undefined;
    const content = { spans, attachments, stickerIds: sticker && [sticker.id] };
    ({ id } = await request(message, {
      ...content,
      delayed,
      silent,
      replyToId: reply?.id,
      silentReply: reply?.silent,
    }));
    if (!silent) void findOutsiders(message.where, spans);
  } catch (error) {
    const failure = error as Failure;
    if (failure.code !== "gone" && isWanted()) return handleFailure(message, failure); // gone: sent, and deleted since
  }
  if (!isWanted()) return;
  list.remove(nonce);
  for (const file of filesOf(nonce)) forgetFile(file.id);
  return id;
}

function handleFailure(message: Outgoing, failure: Failure): undefined {
  const { nonce, mayBeStored, hasNewFiles } = message;
  if (failure.code === "slow_mode" && failure.errorCode !== "SLOWMODE") {
    list.update(nonce, { mayBeStored });
    waitForLimit(message, failure);
  } else if (failure.code === "slow_mode" && failure.retryAfterMs <= longestSlowMode) {
    list.update(nonce, { state: "waiting", mayBeStored, after: Date.now() + failure.retryAfterMs });
  } else if (failure.errorCode === "ATTACHMENT_NOT_FOUND" && !hasNewFiles) {
    uploadAgain(nonce); // the server deletes files that no message has taken within a day
    list.update(nonce, { state: "waiting", mayBeStored, hasNewFiles: true });
  } else if (mayPass(failure)) {
    list.update(nonce, { state: "waiting" });
    throw failure;
  } else list.update(nonce, { state: "refused", mayBeStored, reason: failure.facts });
}

/** Delays a message that was too fast, with the community's others. Otherwise it refuses it, so that plain ones pass. */
function waitForLimit(message: Outgoing, { errorCode, retryAfterMs, facts }: Failure) {
  const after = Date.now() + retryAfterMs;
  if (errorCode !== "SENDING_TOO_FAST")
    return list.update(message.nonce, { state: "refused", reason: facts, isLimited: true, after });
  // A second later, or two channels would try at once, and one of them too early.
  for (const { nonce } of ofSameCommunity(message).filter((other) => other.state === "waiting" && isInLine(other)))
    list.update(nonce, { isLimited: true, after: after + 1000 });
  list.update(message.nonce, { state: "waiting", isLimited: true, after });
}

const ofSameCommunity = ({ where }: Outgoing) =>
  list.read().filter((other) => channelOf(other.where.id)?.communityId === channelOf(where.id)?.communityId);

const waitsForLinks = ({ reason, after = 0 }: Outgoing) => reason?.errorCode === "TOO_MANY_LINKS" && after > Date.now();

const hasLinkOrFile = ({ nonce, spans }: Outgoing) => filesOf(nonce).length > 0 || plainText(spans).includes("://");

const mayPass = (failure: Failure) => failure.temporary || failure.status === 401;

/** Deletes the server's copy, if it has one. A retry without content returns that copy, and is refused otherwise. */
async function withdraw(message: Outgoing): Promise<undefined> {
  try {
    const { id } = await request(message, { spans: [plainSpan("")], attachments: [], delayed: true });
    const { replyCount } = await read("message.get", { id });
    if (!replyCount) await command("message.delete", { id }); // that would delete the replies of others
  } catch (failure) {
    if (mayPass(failure as Failure)) throw failure;
  }
  if (message.after) list.remove(message.nonce);
  else list.update(message.nonce, { after: Date.now() + longestStall });
}

/** Hides the outgoing message whose event has arrived before its reply. Otherwise the list would show it twice. */
function handleMessage({ message }: { message: Message }) {
  if (message.authorId !== me.peek()?.id) return;
  const id = message.parentMessageId ?? conversationOf(message).id;
  const text = plainText(message.spans);
  const isSame = ({ sticker, spans }: Outgoing) =>
    sticker ? sticker.id === message.extra?.stickers?.[0]?.id : plainText(spans) === text;
  const all = outbox.peek();
  const own = all.find((m) => (m.parent ?? m.where.id) === id && m.mayBeStored && !m.arrived && isSame(m));
  if (own) arrivedNonces.value = all.filter((m) => m.arrived || m === own).map(({ nonce }) => nonce);
}
on("newMessage", handleMessage);
on("newDirectMessage", handleMessage);
on("newThreadReply", ({ reply }) => handleMessage({ message: reply }));

function sendAll() {
  for (const id of new Set(list.read().map(({ where }) => where.id))) void sendNext(id);
}

/** Slow mode may have ended. If it hasn't, the server says again how long the messages must wait. */
function releaseDelayed(channelId?: string) {
  const delayed = list
    .read()
    .filter((m) => m.state === "waiting" && m.after && !m.isLimited && (!channelId || m.where.id === channelId));
  for (const { nonce } of delayed) list.update(nonce, { after: undefined });
  if (delayed.length > 0) sendAll();
}
on("channelUpdated", ({ channel }) => releaseDelayed(channel.id));
on("roleUpdated", () => releaseDelayed());
on("roleAssigned", ({ userId }) => userId === me.peek()?.id && releaseDelayed());
onResync(() => releaseDelayed());

canSend.subscribe(sendAll);
setInterval(() => {
  for (const { at, where } of list.read()) if (elapsed(Date.parse(at)) > takeoverInterval) void sendNext(where.id);
}, takeoverInterval);

// When a file is uploaded or removed, its message may be ready.
let unfinishedFiles = 0;
uploads.subscribe((all) => {
  const before = unfinishedFiles;
  unfinishedFiles = all.filter(({ file }) => !file).length;
  if (unfinishedFiles < before) sendAll();
});

addEventListener("beforeunload", (event) => {
  if (hasUnstored("draft:")) event.preventDefault();
});
