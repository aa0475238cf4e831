import { signal } from "@preact/signals";
import { command, on, onResync } from "../wire/connection";
import type { Failure, FailureFacts } from "../wire/failure";
import type { Message } from "../wire/types";
import { type Conversation, conversationFields, conversationOf } from "./conversation";
import { plainText, returnDraft } from "./draft";
import type { DraftSpan } from "./draft-span";
import { me } from "./me";
import { resolveMentions } from "./mention-lookup";
import { type ReplyTarget, replyTargetOf, setReplyTarget } from "./reply";
import { canSend, onFinishedElsewhere } from "./storage-owner";
import { forgetFile, moveFiles, removeFile, retryFiles, uploads } from "./upload";
import { newUuid } from "./uuid";

/**
 * A message that the user has sent and the server has not confirmed. "waiting": it needs a connection, or its files are
 * not uploaded yet; "refused": the server does not accept it.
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
  /** When the user has sent it. */
  at: string;
  state: "waiting" | "sending" | "refused";
  /** Slow mode delays the message until this time, in ms since 1970. */
  after?: number;
  /** The event with the message has arrived before the reply to the request. */
  arrived?: boolean;
  reason?: FailureFacts;
}

// The messages are stored in localStorage, so that they survive a reload. They can be sent again, because they have a
// nonce.
const storageKey = "outbox";

/** If slow mode delays a message for longer, in ms, the message counts as refused and the user decides what to do. */
const longestSlowMode = 120_000;
const saved = JSON.parse(localStorage.getItem(storageKey) ?? "[]") as Outgoing[];

export const outbox = signal<readonly Outgoing[]>(
  saved.map((m) => (m.state === "sending" ? { ...m, state: "waiting" } : m)),
);
outbox.subscribe((messages) => localStorage.setItem(storageKey, JSON.stringify(messages)));

/** Sends a message with the files and the reply target of its draft, as soon as there is a connection. */
export function sendMessage(where: Conversation, spans: DraftSpan[], parent?: string) {
  const nonce = newUuid();
  const draftId = parent ?? where.id;
  const reply = replyTargetOf(draftId);
  setReplyTarget(draftId, undefined);
  moveFiles(draftId, nonce);
  outbox.value = [
    ...outbox.value,
    { nonce, where, parent, reply, spans, at: new Date().toISOString(), state: "waiting" },
  ];
  void sendNext(where);
}

/** Sends a refused message again. */
export function sendAgain(nonce: string) {
  const before = outbox.peek().find((message) => message.nonce === nonce);
  // The server deletes files that do not belong to a message within a day.
  if (before?.reason?.code === "bad_request") retryFiles(filesOf(nonce).map(({ id }) => id));
  const message = update(nonce, { state: "waiting", reason: undefined });
  if (message) void sendNext(message.where);
}

/** The files of an outgoing message. */
const filesOf = (nonce: string) => uploads.peek().filter(({ place }) => place === nonce);

/** Deletes a message that was not sent, with its files. */
export function deleteOutgoing(nonce: string) {
  for (const { id } of filesOf(nonce)) removeFile(id);
  remove(nonce);
}

/** Puts a message that was not sent back into the text box in which it was written. */
export function editAgain(nonce: string) {
  const message = outbox.peek().find((outgoing) => outgoing.nonce === nonce);
  if (!message) return;
  const place = message.parent ?? message.where.id;
  moveFiles(nonce, place);
  returnDraft(place, message.spans);
  if (message.reply && message.reason?.errorCode !== "QUOTE_NOT_FOUND") setReplyTarget(place, message.reply);
  remove(nonce);
}

function remove(nonce: string) {
  outbox.value = outbox.value.filter((message) => message.nonce !== nonce);
}

function update(nonce: string, change: Partial<Outgoing>): Outgoing | undefined {
  outbox.value = outbox.value.map((message) => (message.nonce === nonce ? { ...message, ...change } : message));
  return outbox.value.find((message) => message.nonce === nonce);
}

/**
 * Sends the waiting messages of a conversation one after the other, so that they keep their order. It skips messages
 * whose files are not uploaded yet.
 */
async function sendNext(where: Conversation): Promise<void> {
  const waiting = outbox.peek().filter((message) => message.where.id === where.id && message.state !== "refused");
  const next = waiting.find(({ nonce }) => filesOf(nonce).every(({ file }) => file));
  if (!next || waiting.some(({ state }) => state === "sending") || !canSend.peek()) return;
  const delay = (next.after ?? 0) - Date.now();
  if (delay > 0) {
    setTimeout(() => void sendNext(where), delay + 50); // a little later, because the clock of the server may differ
    return;
  }
  update(next.nonce, { state: "sending", after: undefined });
  try {
    const { nonce } = next;
    const attachments = filesOf(nonce).flatMap(({ file }) => file ?? []);
    const spans = await resolveMentions(where, next.spans);
    const content = { spans, attachments, nonce, replyToId: next.reply?.id, silentReply: next.reply?.silent };
    if (next.parent) await command("thread.reply", { parentMessageId: next.parent, ...content });
    else await command("message.send", { ...conversationFields(where), ...content });
    for (const { id } of filesOf(nonce)) forgetFile(id);
    remove(nonce);
  } catch (error) {
    const reason = error as Failure;
    if (reason.code === "slow_mode" && reason.retryAfterMs <= longestSlowMode) {
      update(next.nonce, { state: "waiting", after: Date.now() + reason.retryAfterMs });
      return sendNext(where); // waits for the end of the delay
    }
    if (!reason.temporary) {
      update(next.nonce, { state: "refused", reason: reason.facts });
    } else {
      update(next.nonce, { state: "waiting" });
      setTimeout(() => void sendNext(where), Math.max(1000, reason.retryAfterMs));
      return;
    }
  }
  return sendNext(where);
}

/** Hides the outgoing message whose event has arrived before its reply. Otherwise the list would show it twice. */
function handleMessage({ message }: { message: Message }) {
  if (message.authorId !== me.peek()?.id) return;
  const { id } = conversationOf(message);
  const text = plainText(message.spans);
  const own = outbox.peek().find((m) => m.where.id === id && m.state === "sending" && plainText(m.spans) === text);
  if (own) update(own.nonce, { arrived: true });
}
on("newMessage", handleMessage);
on("newDirectMessage", handleMessage);

onFinishedElsewhere(
  storageKey,
  saved.map(({ nonce }) => nonce),
  (finished) => {
    const left = outbox.peek().filter(({ nonce, state }) => state === "sending" || !finished.has(nonce));
    if (left.length < outbox.peek().length) outbox.value = left;
  },
);

function sendAll() {
  for (const where of new Map(outbox.peek().map((message) => [message.where.id, message.where])).values())
    void sendNext(where);
}

/** Slow mode may have ended. If it hasn't, the server says again how long the messages must wait. */
function releaseDelayed(channelId?: string) {
  const delayed = outbox.peek().filter(({ after, where }) => after && (!channelId || where.id === channelId));
  for (const { nonce } of delayed) update(nonce, { after: undefined });
  if (delayed.length > 0) sendAll();
}
on("channelUpdated", ({ channel }) => releaseDelayed(channel.id));
on("roleUpdated", () => releaseDelayed());
on("roleAssigned", ({ userId }) => userId === me.peek()?.id && releaseDelayed());
onResync(() => releaseDelayed());

canSend.subscribe((isPossible) => {
  if (isPossible) sendAll();
});

// When a file is uploaded or removed, its message may be ready.
let unfinishedFiles = 0;
uploads.subscribe((all) => {
  const before = unfinishedFiles;
  unfinishedFiles = all.filter(({ file }) => !file).length;
  if (unfinishedFiles < before) sendAll();
});
