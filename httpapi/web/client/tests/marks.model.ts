// The model of TestMarksEqualFreshLoad, which runs it with a real server. The reader has this client and a phone.

import "./browser";
import { computed, signal } from "@preact/signals";
import type { Operations, Start } from "../sdk/types";
import { channelsIn } from "../state/channel";
import { type Conversation, conversationFields } from "../state/conversation";
import { closeGroup, isClosed } from "../state/group";
import { badgeOfDirectMessages, badgeOfGroup, marksOfChannel, marksOfCommunity } from "../state/marks";
import { mute, unmute } from "../state/mute";
import { unreadNotifications } from "../state/notification";
import { closeThread, openThread, thread } from "../state/thread";
import { followVisibility, openTimeline, timelineOf } from "../state/timeline";
import * as unread from "../state/unread";
import type { MessageWindow } from "../state/window";
import { setAccessToken } from "../wire/access";
import { command, connect, disconnect } from "../wire/connection";

declare const process: { argv: string[]; exit(code: number): never };

const steps = 200;
/** How long the marks may differ after a step, in ms. It is long, because the machine may be busy. */
const timeout = 60_000;

type Account = { id: string; token: string };
const scene = JSON.parse(process.argv[2] ?? "") as {
  host: string;
  seed: string;
  communityId: string;
  users: Record<"owner" | "reader" | "troll", Account>;
};
const { communityId, users } = scene;
location.host = scene.host;

// The client's short delays pass faster, and a hidden page pauses at once. Timeouts keep their length.
const realSetTimeout = setTimeout;
const shortened = (ms: number) => (ms <= 1000 ? ms / 50 : ms === 30_000 ? 0 : ms);
const isThrottle = (run: () => void) => run.name.startsWith("runIfDue");
Object.assign(globalThis, {
  setTimeout: (run: () => void, ms = 0) => realSetTimeout(run, shortened(isThrottle(run) ? Math.min(ms, 1000) : ms)),
  reportError(error: unknown) {
    throw error;
  },
});

let randomState = Number(scene.seed) >>> 0;
function random(below: number): number {
  randomState = (Math.imul(randomState, 1_664_525) + 1_013_904_223) >>> 0;
  return Math.floor((randomState / 2 ** 32) * below);
}
const anyOf = <T>(list: readonly T[]) => list[random(list.length)] as T;

type Device = <K extends keyof Operations>(op: K, d: Partial<Operations[K]["in"]>) => Promise<Operations[K]["out"]>;

/** Connects a plain client of the native protocol. */
async function deviceOf({ token }: Account): Promise<Device> {
  const socket = new WebSocket(`ws://${scene.host}/ws`);
  const waiting: ((reply: { ok: never; err?: unknown }) => void)[] = [];
  socket.onmessage = ({ data }) => {
    const frame = JSON.parse(data as string);
    if (frame.id) waiting[frame.id - 1]?.(frame);
  };
  socket.onclose = ({ code, reason }) => {
    throw new Error(`a device was disconnected: ${code} ${reason}`);
  };
  await new Promise((opened) => socket.addEventListener("open", opened));
  socket.send(JSON.stringify({ op: "hello", d: { token } }));
  return (op, d) =>
    new Promise((resolve, reject) => {
      const id = waiting.push(({ ok, err }) =>
        err ? reject(new Error(`${op}: ${JSON.stringify(err)}`)) : resolve(ok),
      );
      socket.send(JSON.stringify({ id, op, d }));
    });
}

const owner = await deviceOf(users.owner);
const phone = await deviceOf(users.reader);
const troll = await deviceOf(users.troll);

/** A conversation, with what the model has written there. */
interface Place extends Conversation {
  name: string;
  messages: { id: string; author: Device; parentId?: string }[];
}

async function newChannel(name: string, isPrivate = false): Promise<Place> {
  const { id } = await owner("channel.create", { communityId, name, type: "TEXT", isPrivate });
  return { kind: "channel", id, name, messages: [] };
}

async function newGroup(name: string, ...members: Account[]): Promise<Place> {
  const { id } = await owner("dm.create", { userIds: members.map((member) => member.id) });
  return { kind: "group", id, name, messages: [] };
}

const quay = await newChannel("quay");
const dock = await newChannel("dock");
const cabin = await newChannel("cabin", true);
const pair = await newGroup("pair", users.reader);
const crew = await newGroup("crew", users.reader, users.troll);

let isInCabin = false;
let isBlocking = false;
let friendRequest: string | undefined;
const places = () => [quay, dock, pair, crew, ...(isInCabin ? [cabin] : [])];
const mainMessages = (place: Place) => place.messages.filter(({ parentId }) => !parentId);
const anyMessageId = (place: Place) => anyOf(mainMessages(place))?.id as string | undefined;

const plain = [{ type: "PLAINTEXT" as const, text: "ahoy" }];
const mention = [{ type: "USER_MENTION" as const, text: "@reader", userId: users.reader.id }];

async function write(author: Device, place: Place, spans: typeof plain | typeof mention) {
  const { id } = await author("message.send", { ...conversationFields(place), spans, attachments: [] });
  place.messages.push({ id, author });
}

async function deleteMessage(place: Place, message?: Place["messages"][number]) {
  if (!message) return;
  await message.author("message.delete", { id: message.id });
  place.messages = place.messages.filter(({ id, parentId }) => id !== message.id && parentId !== message.id);
}

// What the page's components do.
const open = signal<MessageWindow | undefined>(undefined);
const lastInView = computed(() => {
  const timeline = open.value;
  return timeline && unread.isWatched(timeline.conversation.id) ? timeline.rows.value.at(-1)?.id : undefined;
});
lastInView.subscribe((id) => {
  const timeline = open.peek();
  if (id && timeline) unread.markRead(timeline.conversation, id);
});

function leave() {
  closeThread(thread.peek()?.parent.id ?? "");
  unread.endMarkedUnread(open.peek()?.conversation.id ?? "");
  unread.endInView.value = undefined;
  open.value = undefined;
}

function setHidden(hidden: boolean) {
  Object.assign(document, { hidden });
  unread.isAttentive.value = !hidden;
  followVisibility();
}

async function openPlace({ kind, id }: Place) {
  leave();
  setHidden(false);
  const timeline = timelineOf({ kind, id }, communityId);
  await openTimeline(timeline);
  open.value = timeline;
  unread.endInView.value = id;
}

/** The events, each with its weight. Those that need a message do nothing without one. */
const actions: Record<string, [weight: number, play: (place: Place) => unknown]> = {
  message: [8, (place) => write(owner, place, plain)],
  mention: [4, (place) => write(owner, place, mention)],
  "own message on the phone": [1, (place) => write(phone, place, plain)],
  "message of the troll": [2, () => write(troll, anyOf([dock, crew]), plain)],
  "mention in a thread": [
    3,
    async (place) => {
      const parentId = anyMessageId(place);
      if (!parentId) return;
      const { id } = await owner("thread.reply", { parentMessageId: parentId, spans: mention, attachments: [] });
      place.messages.push({ id, author: owner, parentId });
    },
  ],
  "delete the last message": [6, (place) => deleteMessage(place, mainMessages(place).at(-1))],
  // Not in dock: out of focus, the client can't know that only messages of a blocked user remain.
  "delete any message": [2, (place) => place !== dock && deleteMessage(place, anyOf(place.messages))],
  "read on the phone": [
    5,
    (place) => {
      const lastReadMessageId = random(4) ? mainMessages(place).at(-1)?.id : anyMessageId(place);
      return lastReadMessageId && phone("receipt.mark", { ...conversationFields(place), lastReadMessageId });
    },
  ],
  "mark as unread on the phone": [
    1,
    (place) => {
      const messageId = anyMessageId(place);
      return messageId && phone("receipt.markUnread", { ...conversationFields(place), messageId });
    },
  ],
  "read a thread on the phone": [
    1,
    (place) => {
      const parentMessageId = anyOf(place.messages)?.parentId;
      return parentMessageId && phone("notification.readThread", { parentMessageId });
    },
  ],
  "read the inbox on the phone": [1, () => phone("notification.readAll", {})],
  open: [2, openPlace],
  "open a thread": [
    2,
    async (place) => {
      const parentId = place.messages.findLast((message) => message.parentId)?.parentId;
      if (!parentId) return;
      await openPlace(place);
      await openThread(parentId);
      unread.markThreadRead(parentId);
    },
  ],
  "read, and go on before the mark is answered": [
    3,
    async (place) => {
      await write(owner, place, anyOf([plain, mention]));
      await openPlace(place);
      setHidden(true); // sends the mark, and then ends the focus
      const messageId = anyMessageId(place) ?? "";
      await anyOf<() => Promise<unknown>>([
        () => write(owner, place, plain),
        () => unread.markUnreadFrom(place, messageId),
        () => phone("receipt.markUnread", { ...conversationFields(place), messageId }),
      ])();
    },
  ],
  leave: [2, leave],
  "hide the page": [3, () => setHidden(true)],
  "show the page": [1, () => setHidden(false)],
  "mark as read": [1, unread.markConversationRead],
  "mark the community as read": [1, () => command("receipt.markCommunity", { communityId })],
  "mute or unmute": [
    3,
    ({ kind, id }) => {
      const target = kind === "group" ? { kind, id } : { kind: "community" as const, id: communityId };
      return random(3) ? unmute(target) : mute(target, anyOf([60, undefined]));
    },
  ],
  "set the level": [
    2,
    ({ kind, id }) =>
      kind === "channel" &&
      phone("notification.setOverride", { channelId: id, level: anyOf(["all", "mentions", "none"] as const) }),
  ],
  "close a group": [1, () => closeGroup(anyOf([pair, crew]).id)],
  "enter or leave the private channel": [
    1,
    async () => {
      if (open.peek()?.conversation.id === cabin.id) leave();
      const membership = { channelId: cabin.id, userId: users.reader.id };
      await owner(isInCabin ? "channelmember.remove" : "channelmember.add", membership);
      isInCabin = !isInCabin;
    },
  ],
  "block or unblock the troll": [
    1,
    async () => {
      await phone(isBlocking ? "block.remove" : "block.add", { userId: users.troll.id });
      isBlocking = !isBlocking;
      friendRequest = undefined;
    },
  ],
  "send or cancel a friend request": [
    1,
    async () => {
      if (isBlocking) return;
      if (friendRequest) await troll("friend.cancel", { id: friendRequest });
      friendRequest = friendRequest ? undefined : (await troll("friend.request", { userId: users.reader.id })).id;
    },
  ],
};
const weightedNames = Object.entries(actions).flatMap(([name, [weight]]) => Array<string>(weight).fill(name));

/** The marks that the page shows. */
const shown = () => ({
  channels: Object.fromEntries(
    [quay, dock, cabin]
      .filter(({ id }) => channelsIn(communityId).value?.some((channel) => channel.id === id))
      .map(({ id, name }) => [name, marksOfChannel({ id, archivedAt: null })]),
  ),
  community: marksOfCommunity(communityId),
  groups: [pair, crew].map((group) => (isClosed(group.id) ? "closed" : badgeOfGroup(group))),
  directMessages: badgeOfDirectMessages(),
  inbox: unreadNotifications.value,
});

/** The marks that follow from the server's own counts. */
function expected(start: Start): ReturnType<typeof shown> {
  const isMuted = (id: string) => start.mutes.some((m) => m.communityId === id || m.directMessageGroupId === id);
  const listed = start.communities[0]?.channels ?? [];
  const marksOf = (c: (typeof listed)[number]) => ({
    isUnread: c.unread > 0 && c.level !== "none",
    mentions: c.mentions,
  });
  const groups = [pair, crew].map(({ id }) => {
    const { unread: messages = 0, mentions = 0 } = start.directMessages.find((group) => group.id === id) ?? {};
    if (start.closedDirectMessages.includes(id)) return "closed";
    return isMuted(id) ? mentions : Math.max(messages, mentions);
  });
  return {
    channels: Object.fromEntries(
      [quay, dock, cabin].flatMap(({ id, name }) => listed.filter((c) => c.id === id).map((c) => [name, marksOf(c)])),
    ),
    community: {
      isUnread: !isMuted(communityId) && listed.some((c) => marksOf(c).isUnread),
      mentions: start.communities[0]?.mentions ?? 0,
    },
    groups,
    directMessages: groups.reduce<number>((sum, n) => sum + (n === "closed" ? 0 : n), start.friendRequests),
    inbox: start.notifications.unread,
  };
}

const played: string[] = [];

async function awaitAgreement() {
  const deadline = Date.now() + timeout;
  for (let pause = 10; ; pause = Math.min(2 * pause, 500)) {
    await new Promise((resolve) => realSetTimeout(resolve, pause));
    const want = JSON.stringify(expected(await phone("start.get", { communityId })));
    const got = JSON.stringify(shown());
    if (got === want) return;
    if (Date.now() > deadline)
      throw new Error(`seed ${scene.seed}, after:\n${played.slice(-30).join("\n")}\nshown ${got}\nfresh ${want}`);
  }
}

computed(shown).subscribe(() => undefined); // as on a page, what is shown stays loaded
setAccessToken(users.reader.token);
connect();
await awaitAgreement();
for (let step = 1; step <= steps; step++) {
  const name = anyOf(weightedNames);
  const place = anyOf(places());
  played.push(`${step}. ${name} (${place.name})`);
  const watchdog = realSetTimeout(() => {
    throw new Error(`seed ${scene.seed}, the last step hangs:\n${played.slice(-30).join("\n")}`);
  }, 2 * timeout);
  await actions[name]?.[1](place);
  await awaitAgreement();
  clearTimeout(watchdog);
}
disconnect();
process.exit(0);
