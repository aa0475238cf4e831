import { useEffect, useState } from "preact/hooks";
import { toastFailure } from "../parts/toast";
import type { Thread } from "../state/thread";
import { throttled } from "../state/throttle";
import { isAttentive } from "../state/unread";
import { read } from "../wire/connection";
import type { Failure } from "../wire/failure";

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

/**
 * Scrolls an open post to what the user hasn't read, unless `staysAtReply`. After that it marks the post as read while
 * the user is looking.
 */
export function usePostReading(post: Thread | undefined, staysAtReply: boolean) {
  const replies = post?.replies;
  const id = post?.parent.id ?? "";
  const isLoaded = replies?.loaded.value;
  const [positioned, setPositioned] = useState<Thread["replies"]>();
  useEffect(() => {
    if (!replies || !isLoaded) return;
    const position = async () => {
      const { isNew, firstUnreadId } = await read("post.get", { id });
      if (!isNew) replies.firstUnread.value = firstUnreadId ?? undefined;
      if (firstUnreadId && !staysAtReply) await replies.goTo(firstUnreadId);
      const startsAtTop = isNew || replies.rows.peek().length === 0;
      if (startsAtTop && !staysAtReply) replies.target.value = { messageId: id };
    };
    void position()
      .catch(toastFailure)
      .then(() => setPositioned(replies));
  }, [replies, isLoaded]);
  const isReading = replies && positioned === replies && isAttentive.value;
  const last = isReading ? (replies.rows.value.at(-1)?.id ?? id) : undefined;
  useEffect(() => {
    if (!last) return;
    unsent.set(id, last);
    sendMarksSoon();
  }, [last]);
}
