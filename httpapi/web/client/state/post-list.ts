import { maxPostUnread } from "../sdk/limits";
import type { Forum, Message, Post, PostPage, PostRead } from "../sdk/types";

// What events do to a list of posts. Each change can be applied twice, as Loadable.change requires.

/** Which posts of a forum a list shows, and in which order. */
export interface PostQuery {
  channelId: string;
  sort: Forum["defaultSort"];
  /** A post needs one of these tags, if there are any. */
  tags: readonly string[];
  solved: "" | "true" | "false";
  /** The words to search for. The results keep their order, and new posts don't join them. */
  q: string;
}

/** The posts that are loaded, in no order. Some may not match the query: they are kept up to date, but not shown. */
export interface PostList {
  posts: readonly Post[];
  continuationToken?: string;
}

export const activeAt = ({ lastReplyAt, sentAt }: Message) => lastReplyAt ?? sentAt;

export function matches({ extra }: Message, { tags, solved }: PostQuery): boolean {
  const hasTag = tags.length === 0 || tags.some((id) => extra?.thread?.tagIds?.includes(id));
  return hasTag && (!solved || solved === String(!!extra?.thread?.solved));
}

/** The posts to show: the pinned ones first, then the newest. */
export function shownPosts({ posts }: PostList, query: PostQuery): Post[] {
  const shown = posts.filter(({ message }) => matches(message, query));
  const placeOf = ({ message: m }: Post) =>
    `${m.pinned ? m.pinnedAt : "0"} ${query.sort === "CREATION" ? m.sentAt : activeAt(m)} ${m.id}`;
  return query.q ? shown : shown.sort((a, b) => (placeOf(a) < placeOf(b) ? 1 : -1));
}

/** Adds the posts that the list doesn't have yet. */
export function withPosts(list: PostList, added: readonly Post[]): PostList {
  const byId = new Map(list.posts.map((post) => [post.message.id, post]));
  for (const post of added) if (!byId.has(post.message.id)) byId.set(post.message.id, post);
  return { ...list, posts: [...byId.values()] };
}

export const withPage = (list: PostList, { pinned, posts, continuationToken }: PostPage): PostList =>
  withPosts({ posts: list.posts, continuationToken }, [...pinned, ...posts]);

export const asRead = (post: Post): Post => ({ ...post, isNew: false, unread: 0, firstUnreadId: null });

export function withReply(post: Post, reply: Message, isOwn: boolean): Post {
  if (post.message.lastReplyAt && reply.sentAt <= post.message.lastReplyAt) return post;
  const next = { ...post, message: { ...post.message, lastReplyAt: reply.sentAt }, lastAuthorId: reply.authorId };
  return isOwn ? asRead(next) : { ...next, unread: Math.min(post.unread + 1, maxPostUnread) };
}

/** Whether a mark covers all messages of a post. If it doesn't, only the server knows how many are left. */
export const isReadThrough = ({ message }: Post, { through }: PostRead) => activeAt(message) <= through;
