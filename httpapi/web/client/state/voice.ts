import type { VoiceUser } from "../sdk/types";
import { on, read } from "../wire/connection";
import { type Conversation, conversationOf } from "./conversation";
import { hasInitialData, onInitialData } from "./initial-data";
import { resource } from "./loader";
import { me } from "./me";

const nobody: readonly VoiceUser[] = [];

/**
 * The initial data has at most 50 calls, and may lack some that do not answer in time. With fewer than this, it is
 * complete.
 */
const completeBelow = 40;
/** Whether all calls are known, so that a conversation without an entry in `calls` has no call. */
let allKnown = true;

/** The people in each call, by "<kind> <id>" of its conversation. */
const calls = resource<readonly VoiceUser[]>({
  subject: "calls",
  enabled: hasInitialData,
  async load(key) {
    const [kind, id = ""] = key.split(" ");
    const answer =
      kind === "channel" ? read("voice.list", { channelId: id }) : read("voice.listGroup", { dmGroupId: id });
    return (await answer).users;
  },
});
const keyOf = ({ kind, id }: Conversation) => `${kind} ${id}`;

function callIn(where: Conversation) {
  const isEmpty = allKnown && hasInitialData() && !calls.find(keyOf(where));
  const call = calls.at(keyOf(where));
  if (isEmpty) call.fill(nobody);
  return call;
}

/** The people in the call of a conversation, in the order in which they have joined. */
export const peopleInCall = (where: Conversation) => callIn(where).value ?? nobody;

const addOrReplace = (where: Conversation, user: VoiceUser) =>
  callIn(where).change((users) =>
    users.some(({ id }) => id === user.id)
      ? users.map((other) => (other.id === user.id ? user : other))
      : [...users, user],
  );

const remove = (where: Conversation, userId: string) =>
  callIn(where).change((users) => users.filter(({ id }) => id !== userId));

onInitialData((data) => {
  allKnown = data.calls.length < completeBelow;
  for (const call of data.calls) calls.at(keyOf(conversationOf(call))).fill(call.users);
  if (allKnown) for (const call of calls.all().values()) if (!call.isCurrent) call.fill(nobody);
});
// The initial data lacks the channels of communities that the user joins later.
on("memberAddedToCommunity", ({ userId }) => {
  if (userId === me.peek()?.id) allKnown = false;
});
on("voiceChannelUserJoined", ({ channelId, user }) => addOrReplace({ kind: "channel", id: channelId }, user));
on("voiceChannelUserUpdated", ({ channelId, user }) => addOrReplace({ kind: "channel", id: channelId }, user));
on("voiceTracksChanged", ({ channelId, users }) => {
  for (const user of users) addOrReplace({ kind: "channel", id: channelId }, user);
});
on("voiceChannelUserLeft", ({ channelId, userId }) => remove({ kind: "channel", id: channelId }, userId));
on("dmVoiceUserJoined", ({ dmGroupId, user }) => addOrReplace({ kind: "group", id: dmGroupId }, user));
on("dmVoiceUserLeft", ({ dmGroupId, userId }) => remove({ kind: "group", id: dmGroupId }, userId));
on("dmVoiceCallStarted", ({ dmGroupId }) => calls.find(keyOf({ kind: "group", id: dmGroupId }))?.invalidate());
