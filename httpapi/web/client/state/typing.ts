import { type Signal, signal } from "@preact/signals";
import { elapsed } from "../sdk/clock";
import type { Message } from "../sdk/types";
import { notify, on } from "../wire/connection";
import { type Conversation, conversationFields, conversationOf } from "./conversation";

/** Who is typing, by conversation or thread, and until when the client believes it if the event of the end is lost. */
const typing = new Map<string, Map<string, number>>();
/** The first people who are typing, by conversation. Components read these. */
const firstTyping = new Map<string, Signal<readonly string[]>>();

/** After this time without an event, somebody counts as no longer typing, in ms. */
const expiry = 8000;
/** The client names fewer people than this, and needs to know whether there are more. */
const maxShown = 5;

/** Returns the signal with the people who are typing in a conversation. It is created at the first call. */
function typingSignal(id: string): Signal<readonly string[]> {
  let users = firstTyping.get(id);
  if (!users) {
    users = signal([]);
    firstTyping.set(id, users);
  }
  return users;
}

/** The first people who are typing in a conversation, or in the thread below a message. */
export const typingIn = (id: string): readonly string[] => typingSignal(id).value;

/** Updates the signal of a conversation, if its first people have changed. */
function updateFirst(id: string) {
  const users = [...(typing.get(id)?.keys() ?? [])].slice(0, maxShown);
  if (users.join() !== typingSignal(id).peek().join()) typingSignal(id).value = users;
}

on("userTyping", ({ userId, isTyping, parentMessageId, ...conversation }) => {
  const id = parentMessageId ?? conversationOf(conversation).id;
  if (isTyping) typing.set(id, (typing.get(id) ?? new Map()).set(userId, Date.now() + expiry));
  else typing.get(id)?.delete(userId);
  updateFirst(id);
  expireSoon();
});

// Somebody whose message arrives is no longer typing.
const handleMessage = ({ message }: { message: Message }) => {
  const id = message.parentMessageId ?? conversationOf(message).id;
  if (typing.get(id)?.delete(message.authorId ?? "")) updateFirst(id);
};
on("newMessage", handleMessage);
on("newDirectMessage", handleMessage);
on("newThreadReply", ({ reply }) => handleMessage({ message: reply }));

let expiryTimer = 0;

/** Removes the people whose time has expired, every second while anybody is typing. */
function expireSoon() {
  if (expiryTimer) return;
  expiryTimer = setTimeout(() => {
    expiryTimer = 0;
    for (const [id, users] of typing) {
      for (const [user, until] of users) if (until < Date.now()) users.delete(user);
      if (users.size === 0) typing.delete(id);
      updateFirst(id);
    }
    if (typing.size > 0) expireSoon();
  }, 1000);
}

let lastSent = 0;
let lastPlace = "";

/** Informs the others that the user is typing, at most every 5 seconds. Call it after every key. */
export function showTyping(where: Conversation, parentMessageId?: string) {
  const place = parentMessageId ?? where.id;
  if (place === lastPlace && elapsed(lastSent) < 5000) return;
  lastSent = Date.now();
  lastPlace = place;
  notify("typing.start", { ...conversationFields(where), parentMessageId });
}

/** `sent` says that a message follows, which most clients take as the end. */
export function stopTyping(where: Conversation, parentMessageId?: string, sent = false) {
  if (lastSent === 0) return;
  lastSent = 0;
  notify("typing.stop", { ...conversationFields(where), parentMessageId, sent });
}
