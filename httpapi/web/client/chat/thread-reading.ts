import { useEffect, useState } from "preact/hooks";
import { toastFailure } from "../parts/toast";
import type { Failure } from "../sdk/failure";
import { unseenRepliesTo } from "../state/notification";
import type { Thread } from "../state/thread";
import { throttled } from "../state/throttle";
import { read } from "../wire/connection";
import { isLookingAt } from "./looking";

/** The last message that the user has read in each post since the last requests. */
const unsent = new Map<string, string>();

const sendMarksSoon = throttled(
  () => {
    for (const messageId of unsent.values())
      read("post.markRead", { messageId }).catch((failure: Failure) => failure.status !== 404 && toastFailure(failure));
    unsent.clear();
  },
  100,
  2000,
);

export function markPostRead(postId: string, messageId: string) {
  unsent.set(postId, messageId);
  sendMarksSoon();
}

/** Only posts have a read position. In other threads, the notifications say how many replies are new. */
async function unreadIn({ parent: { id }, replies }: Thread, isPost: boolean) {
  if (isPost) return read("post.get", { id });
  return { isNew: false, firstUnreadId: await replies.firstOfNewest(unseenRepliesTo(id)) };
}

/** Scrolls a thread or post that has opened to what the user hasn't read, unless `staysAtReply`. */
export function useThreadStart(thread: Thread | undefined, isPost: boolean, staysAtReply: boolean) {
  const replies = thread?.replies;
  const id = thread?.parent.id ?? "";
  const isLoaded = replies?.loaded.value;
  const [newPostId, setNewPostId] = useState<string>();
  useEffect(() => {
    if (!thread || !replies || !isLoaded) return;
    const position = async () => {
      const { isNew, firstUnreadId } = await unreadIn(thread, isPost);
      if (!isNew) replies.firstUnread.value = firstUnreadId ?? undefined;
      if (firstUnreadId && !staysAtReply) await replies.goTo(firstUnreadId);
      const startsAtTop = isNew || (isPost && replies.rows.peek().length === 0);
      if (startsAtTop && !staysAtReply) replies.target.value = { messageId: id };
      if (startsAtTop) setNewPostId(id);
    };
    replies.open(position).catch(toastFailure);
  }, [replies, isLoaded]);
  // A post stops being new at a glance. Its replies are read at their end.
  const seesNewPost = replies && newPostId === id && isLookingAt(replies);
  useEffect(() => {
    if (!seesNewPost) return;
    if (!unsent.has(id)) markPostRead(id, id);
    setNewPostId(undefined);
  }, [seesNewPost]);
}
