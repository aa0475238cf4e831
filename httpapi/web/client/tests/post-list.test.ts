import assert from "node:assert/strict";
import { test } from "node:test";
import type { Message, NamedThread, Post } from "../sdk/types";
import { isReadThrough, type PostQuery, shownPosts, withPage, withReply } from "../state/post-list";

const at = (minute: number) => `2026-01-01T10:0${minute}:00.000Z`;

function post(id: string, minute: number, fields: Partial<Message> = {}, thread: Partial<NamedThread> = {}): Post {
  const message = { id, sentAt: at(minute), lastReplyAt: null, extra: { thread: { name: id, ...thread } }, ...fields };
  return { message: message as Message, isNew: false, unread: 0, firstUnreadId: null, lastAuthorId: null };
}

test("a list shows the matching posts, the pinned ones first", () => {
  const pinned = post("pinned", 0, { pinned: true, pinnedAt: at(1) });
  const posts = [
    post("answered", 1, { lastReplyAt: at(5) }, { solved: true, tagIds: ["a"] }),
    post("new", 2, {}, { tagIds: ["b"] }),
    pinned,
  ];
  const list = withPage({ posts: [] }, { pinned: [pinned], posts });
  const cases: [Partial<PostQuery>, string][] = [
    [{}, "pinned answered new"],
    [{ sort: "CREATION" }, "pinned new answered"],
    [{ tags: ["a", "b"] }, "answered new"],
    [{ solved: "false" }, "pinned new"],
    [{ solved: "true", tags: ["b"] }, ""],
  ];
  for (const [query, want] of cases) {
    const shown = shownPosts(list, { channelId: "", sort: "ACTIVITY", tags: [], solved: "", q: "", ...query });
    assert.equal(shown.map(({ message }) => message.id).join(" "), want);
  }
});

test("a reply counts once, and only a later mark reads it", () => {
  const reply = { sentAt: at(2), authorId: "bea" } as Message;
  const unread = withReply(withReply(post("glue", 1), reply, false), reply, false);
  assert.equal(unread.unread, 1);
  assert.equal(isReadThrough(unread, { channelId: "", postId: "glue", through: at(1) }), false);
  assert.equal(isReadThrough(unread, { channelId: "", postId: "glue", through: at(2) }), true);
  assert.equal(withReply(unread, { ...reply, sentAt: at(3) }, true).unread, 0);
});
