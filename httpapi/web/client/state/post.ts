import type { Failure } from "../sdk/failure";
import type { Message, Post } from "../sdk/types";
import { on, read } from "../wire/connection";
import { me } from "./me";
import {
  asRead,
  isReadThrough,
  matches,
  type PostList,
  type PostQuery,
  withPage,
  withPosts,
  withReply,
} from "./post-list";
import { onReactions, replaceBy } from "./reaction";
import { isRefusal, type Loadable } from "./resource";
import { throttled } from "./throttle";

const readPage = ({ tags, solved, ...query }: PostQuery, continuationToken?: string) =>
  read("post.list", { ...query, tags: tags.join(), solved: solved || undefined, continuationToken });

export const loadPosts = async (query: PostQuery) => withPage({ posts: [] }, await readPage(query));

/** Appends the next page. */
export async function loadMorePosts(list: Loadable<PostList>, query: PostQuery) {
  const from = list.peek()?.continuationToken;
  if (!from || !list.isCurrent) return;
  const page = await readPage(query, from);
  if (open?.query === query) list.change((now) => (now.continuationToken === from ? withPage(now, page) : now));
}

/** The list that the page shows. */
let open: { list: Loadable<PostList>; query: PostQuery } | undefined;

/** Keeps a list up to date. Returns a function that ends this. */
export function followPosts(list: Loadable<PostList>, query: PostQuery) {
  open = { list, query };
  return () => {
    open = undefined;
    stale.clear();
  };
}

const listed = (id: string) => open?.list.peek()?.posts.find(({ message }) => message.id === id);

/** Changes a listed post. If the function returns undefined, the post is removed. */
const changePost = (id: string, next: (post: Post) => Post | undefined) =>
  open?.list.change((list) =>
    list.posts.some(({ message }) => message.id === id)
      ? { ...list, posts: list.posts.flatMap((post) => (post.message.id === id ? (next(post) ?? []) : post)) }
      : list,
  );

const changeMessage = (id: string, next: (message: Message) => Message) =>
  changePost(id, (post) => ({ ...post, message: next(post.message) }));

/** Whether posts of a channel can join the open list. */
const takesPostsOf = (channelId: string | null) => open?.query.channelId === channelId && !open.query.q;

/** The posts about which events don't say enough. With more than `maxStale`, the list loads again instead. */
const stale = new Set<string>();
const maxStale = 10;

const fetchStaleSoon = throttled(
  () => {
    if (stale.size > maxStale) open?.list.invalidate();
    else for (const id of stale) void fetchPost(id);
    stale.clear();
  },
  100,
  1000,
);

function refresh(id: string) {
  stale.add(id);
  fetchStaleSoon();
}

/** The posts that are being fetched. The answer may lack a reply that arrives meanwhile. */
const fetching = new Set<string>();

async function fetchPost(id: string) {
  const asker = open;
  fetching.add(id);
  try {
    const post = await read("post.get", { id });
    if (open !== asker) return;
    changePost(id, ({ match }) => ({ ...post, match }));
    open?.list.change((list) => withPosts(list, [post]));
  } catch (failure) {
    if (!isRefusal(failure as Failure)) open?.list.invalidate(); // the list shows its own failure
  } finally {
    fetching.delete(id);
  }
}

const isOwn = ({ authorId }: Message) => authorId === me.peek()?.id;

on("newMessage", ({ message }) => {
  if (!takesPostsOf(message.channelId) || !message.extra?.thread) return;
  const post = { message, isNew: !isOwn(message), unread: 0, firstUnreadId: null, lastAuthorId: null };
  open?.list.change((list) => withPosts(list, [post]));
});
on("updateMessage", ({ message }) => {
  changeMessage(message.id, replaceBy(message));
  if (!open || !takesPostsOf(message.channelId) || !message.extra?.thread || listed(message.id)) return;
  const isFiltered = open.query.tags.length > 0 || open.query.solved;
  if (isFiltered && matches(message, open.query)) refresh(message.id);
});
on("deleteMessage", ({ messageId }) => changePost(messageId, () => undefined));
on("newThreadReply", ({ reply, parentMessageId: id }) => {
  changePost(id, (post) => withReply(post, reply, isOwn(reply)));
  const movesUp = takesPostsOf(reply.channelId) && open?.query.sort === "ACTIVITY";
  if (fetching.has(id) || (movesUp && !listed(id))) refresh(id);
});
on("deleteThreadReply", ({ parentMessageId }) => listed(parentMessageId) && refresh(parentMessageId));
on("threadReplyCountUpdated", ({ parentMessageId, replyCount, lastReplyAt }) =>
  changeMessage(parentMessageId, (message) => ({ ...message, replyCount, lastReplyAt })),
);
on("messagePinned", ({ messageId, channelId, pinnedAt }) => {
  changeMessage(messageId, (message) => ({ ...message, pinned: true, pinnedAt }));
  if (takesPostsOf(channelId) && !listed(messageId)) refresh(messageId);
});
on("messageUnpinned", ({ messageId }) => changeMessage(messageId, (message) => ({ ...message, pinned: false })));
onReactions(({ messageId }, change) => changeMessage(messageId, change));
on("postRead", (mark) => {
  if (mark.channelId !== open?.query.channelId) return;
  const isCovered = (post: Post) => (mark.postId ?? post.message.id) === post.message.id && isReadThrough(post, mark);
  open.list.change((list) => ({ ...list, posts: list.posts.map((post) => (isCovered(post) ? asRead(post) : post)) }));
  const post = listed(mark.postId ?? "");
  if (post && (post.isNew || post.unread > 0 || fetching.has(post.message.id))) refresh(post.message.id);
});
on("gap", () => open?.list.invalidate());
