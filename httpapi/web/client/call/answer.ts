import { computed, effect, signal } from "@preact/signals";
import { ringTimeMs } from "../sdk/limits";
import { call, callers, unansweredReason } from "../state/call";
import { groupOf, othersIn } from "../state/group";
import { nameOf, userOf } from "../state/user";
import { peopleInCall } from "../state/voice";
import { text } from "../text";
import { on } from "../wire/connection";

/** A member of a DM who hasn't joined its call. */
export interface Callee {
  id: string;
  state: "ringing" | "declined" | "noAnswer";
}

type Answer = "joined" | "declined";

interface Ringing {
  /** The timer that ends the ringing; undefined when it has. */
  timer?: number;
  answers: Record<string, Answer>;
}

/** The last call of each DM, if this page has seen it start. */
const ringings = signal<Record<string, Ringing>>({});

function change(groupId: string, changes: Partial<Ringing>) {
  ringings.value = { ...ringings.value, [groupId]: { answers: {}, ...ringings.value[groupId], ...changes } };
}

function setAnswer(groupId: string, userId: string, answer: Answer) {
  const ringing = ringings.value[groupId];
  if (ringing) change(groupId, { answers: { ...ringing.answers, [userId]: answer } });
}

on("dmVoiceCallStarted", ({ dmGroupId, startedBy }) => {
  clearTimeout(ringings.value[dmGroupId]?.timer);
  const timer = setTimeout(change, ringTimeMs, dmGroupId, { timer: undefined });
  change(dmGroupId, { timer, answers: { [startedBy]: "joined" } });
});
on("dmVoiceUserJoined", ({ dmGroupId, user }) => setAnswer(dmGroupId, user.id, "joined"));
on("dmVoiceCallDeclined", ({ dmGroupId, userId }) => setAnswer(dmGroupId, userId, "declined"));

/** The people whom the user's call rings. After the ringing they stay only if no one has answered. */
export const callees = computed((): Callee[] => {
  const where = call.value?.where;
  const group = where && groupOf(where.id);
  if (!group) return [];
  const absent = othersIn(group).filter((id) => !callers.value.some((caller) => caller.id === id));
  const isStarting = peopleInCall(where).length === 0;
  if (isStarting) return absent.map((id) => ({ id, state: "ringing" }));
  const { timer, answers } = ringings.value[group.id] ?? {};
  if (!answers || (!timer && othersIn(group).some((id) => answers[id] === "joined"))) return [];
  return absent
    .filter((id) => answers[id] !== "joined")
    .map((id) => ({ id, state: answers[id] ? "declined" : timer ? "ringing" : "noAnswer" }));
});

function whyUnanswered(all: Callee[]) {
  const [first] = all;
  if (!first) return text.call.alone;
  if (all.some(({ state }) => state === "ringing")) return "";
  return all.length === 1 && first.state === "declined"
    ? text.call.declined(nameOf(userOf(first.id)))
    : text.call.noAnswer;
}

effect(() => {
  unansweredReason.value = whyUnanswered(callees.value);
});
