import { type Signal, signal } from "@preact/signals";
import { on, read } from "../wire/connection";
import type { VoiceUser } from "../wire/types";
import { type Conversation, conversationOf } from "./conversation";
import { onInitialData } from "./initial-data";
import { me } from "./me";

/** The call of a conversation. */
interface Room {
  where: Conversation;
  users: Signal<readonly VoiceUser[]>;
}
const rooms = new Map<string, Room>();
const nobody: readonly VoiceUser[] = [];

/**
 * The initial data has at most 50 calls, and may lack some that do not answer in time. With fewer than this, it is
 * complete.
 */
const completeBelow = 40;
/** Whether all calls are known, so that a conversation without an entry in `rooms` has no call. */
let allKnown = true;

/** Returns the call of a conversation. It is created at the first call of this function. */
function roomOf(where: Conversation): Room {
  const room = rooms.get(where.id) ?? { where, users: signal(nobody) };
  rooms.set(where.id, room);
  return room;
}

/** The people in the call of a conversation, in the order in which they have joined. */
export function peopleInCall(where: Conversation): readonly VoiceUser[] {
  if (!allKnown && !rooms.has(where.id)) void load(where);
  return roomOf(where).users.value;
}

async function load({ kind, id }: Conversation) {
  const answer =
    kind === "channel" ? read("voice.list", { channelId: id }) : read("voice.listGroup", { dmGroupId: id });
  const { users } = await answer.catch(() => ({ users: nobody })); // the user has lost access
  const room = rooms.get(id);
  if (room) room.users.value = users;
}

/** Stores a person in a call. */
function addOrReplace(where: Conversation, user: VoiceUser) {
  if (!allKnown && !rooms.has(where.id)) return; // the whole call is loaded when it is shown
  const { users } = roomOf(where);
  const known = users.peek().some((other) => other.id === user.id);
  users.value = known ? users.peek().map((other) => (other.id === user.id ? user : other)) : [...users.peek(), user];
}

function remove(id: string, userId: string) {
  const users = rooms.get(id)?.users;
  if (users) users.value = users.peek().filter((user) => user.id !== userId);
}

onInitialData(({ calls }) => {
  allKnown = calls.length < completeBelow;
  const named = new Map(calls.map((call) => [conversationOf(call).id, call.users]));
  for (const call of calls) roomOf(conversationOf(call));
  for (const [id, { where, users }] of rooms)
    if (allKnown || named.has(id)) users.value = named.get(id) ?? nobody;
    else void load(where);
});
// The initial data lacks the channels of communities that the user joins later.
on("memberAddedToCommunity", ({ userId }) => {
  if (userId === me.peek()?.id) allKnown = false;
});
on("voiceChannelUserJoined", ({ channelId, user }) => addOrReplace({ kind: "channel", id: channelId }, user));
on("voiceChannelUserUpdated", ({ channelId, user }) => addOrReplace({ kind: "channel", id: channelId }, user));
on("voiceChannelUserLeft", ({ channelId, userId }) => remove(channelId, userId));
on("dmVoiceUserJoined", ({ dmGroupId, user }) => addOrReplace({ kind: "group", id: dmGroupId }, user));
on("dmVoiceUserLeft", ({ dmGroupId, userId }) => remove(dmGroupId, userId));
on("dmVoiceCallStarted", (started) => {
  const room = rooms.get(started.dmGroupId);
  if (room) void load(room.where);
});
