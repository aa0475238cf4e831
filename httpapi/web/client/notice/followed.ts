import { effect, untracked } from "@preact/signals";
import { describeMessage } from "../attachment/describe";
import type { FollowedThread, Message } from "../sdk/types";
import { channelOf } from "../state/channel";
import { crowdDelay } from "../state/community-permission";
import { hasInitialData, onInitialData } from "../state/initial-data";
import { loadable } from "../state/loader";
import { subscribed, thread } from "../state/thread";
import { command, on, read } from "../wire/connection";

const followed = loadable<readonly FollowedThread[]>({
  subject: "threads",
  enabled: hasInitialData,
  load: () => read("thread.followed", {}),
});
onInitialData((data) => followed.fill(data.followedThreads ?? []));

/** The recently active threads and posts that the user follows in a channel. */
export const followedIn = (channelId: string) => followed.value?.filter((one) => one.channelId === channelId) ?? [];

const reload = () => followed.invalidate();
const remove = (id: string) => followed.change((all) => all.filter((one) => one.id !== id));
const isListed = (id: string) => followed.peek()?.some((one) => one.id === id);

let reloadTimer: ReturnType<typeof setTimeout> | undefined;

function reloadLater(communityId: string) {
  if (reloadTimer) return;
  reloadTimer = setTimeout(() => {
    reloadTimer = undefined;
    reload();
  }, crowdDelay(communityId));
}

/** A listed thread keeps its place, so that it doesn't move away under a click. */
function put(first: Message) {
  const next = {
    id: first.id,
    channelId: first.channelId ?? "",
    title: first.extra?.thread?.name || describeMessage(first).slice(0, 100),
  };
  followed.change((all) =>
    all.some(({ id }) => id === next.id) ? all.map((one) => (one.id === next.id ? next : one)) : [next, ...all],
  );
}

export async function unfollow(parentMessageId: string) {
  await command("thread.unsubscribe", { parentMessageId });
  if (thread.peek()?.parent.id === parentMessageId) subscribed.value = false;
  remove(parentMessageId);
}

effect(() => {
  const [first, isFollowed] = [thread.value?.parent, subscribed.value];
  if (first) untracked(() => (isFollowed ? put(first) : remove(first.id)));
});
on("threadSubscriptionUpdated", ({ parentMessageId, isSubscribed }) => {
  if (!isSubscribed) remove(parentMessageId);
  // The event can arrive before the change is stored, which thread.get waits for.
  else if (!isListed(parentMessageId)) read("thread.get", { parentMessageId }).then(reload, reload);
});
on("newNotification", ({ type, communityId, channelId, parentMessageId: id, threadName: title }) => {
  if (!communityId || !channelId || !id || isListed(id)) return;
  // A mention doesn't say whether the user follows the thread.
  if (type !== "THREAD_REPLY") reloadLater(communityId);
  else if (title) followed.change((all) => [{ id, channelId, title }, ...all.filter((one) => one.id !== id)]);
  else reload();
});
on("updateMessage", ({ message }) => isListed(message.id) && put(message));

/** The channels in which a listed thread was deleted. A moderator may restore it. */
const channelsWithDeleted = new Set<string | null>();
on("deleteMessage", ({ messageId, channelId }) => {
  if (!isListed(messageId)) return;
  channelsWithDeleted.add(channelId);
  remove(messageId);
});
on("gap", ({ changes }) => {
  for (const channel of changes.map((stream) => channelOf(stream.split(":")[1] ?? "")))
    if (channel && (followedIn(channel.id).length > 0 || channelsWithDeleted.has(channel.id)))
      reloadLater(channel.communityId);
});
