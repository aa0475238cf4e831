import { AtSign, Check, type IconNode, MessageSquare, MessagesSquare, Reply, X } from "lucide";
import { MessagePreview } from "../attachment/message-preview";
import { Avatar } from "../parts/avatar";
import { IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { toastFailure } from "../parts/toast";
import type { ShownNotification } from "../sdk/types";
import { distinctNameOf } from "../state/channel-name";
import { communityOf } from "../state/community";
import { conversationOf } from "../state/conversation";
import { groupOf, nameOfGroup } from "../state/group";
import { nameIn } from "../state/nickname";
import { go } from "../state/route";
import { markConversationRead, markThreadRead } from "../state/unread";
import { userOf } from "../state/user";
import { text } from "../text";
import { clock, moment } from "../text/format";
import { rich } from "../text/rich";
import { patiently } from "../wire/patiently";
import { followedIn } from "./followed";
import * as css from "./inbox.module.css";
import type { InboxRow } from "./inbox-row";
import { dismiss, markNoticeRead } from "./list";
import { pathOfNotification } from "./place";
import { notificationTitle } from "./title";

const icons: Record<ShownNotification["type"], IconNode> = {
  USER_MENTION: AtSign,
  SPECIAL_MENTION: AtSign,
  DIRECT_MESSAGE: MessageSquare,
  CHANNEL_MESSAGE: MessageSquare,
  THREAD_REPLY: Reply,
};

/** A row of the inbox: one notification, or all of a thread, a DM or a busy channel. */
export function NoticeRow({ row: { notice, all } }: { row: InboxRow }) {
  const author = userOf(notice.authorId) ?? notice.author;
  const channelName = distinctNameOf(notice.channelId);
  const threadId = notice.parentMessageId;
  const threadName = notice.threadName ?? followedIn(notice.channelId ?? "").find(({ id }) => id === threadId)?.title;
  const group = groupOf(notice.directMessageGroupId ?? "");
  const home = group?.isGroup ? nameOfGroup(group.id) : communityOf(notice.communityId ?? "")?.name;
  const where = [home, channelName && `#${channelName}`, threadName].filter(Boolean).join(" › ");
  const markRead = () => {
    if (notice.read) return;
    if (threadId) return markThreadRead(threadId);
    return (all.length > 1 ? markConversationRead(conversationOf(notice)) : markNoticeRead(notice.id)).catch(
      toastFailure,
    );
  };
  const dismissAll = async () => {
    for (const { id } of all) await patiently(() => dismiss(id));
  };
  // A conversation opens at its first unread message, and that reads it.
  const isWholeConversation = !threadId && all.length > 1;
  const unread = all.filter(({ read }) => !read).length;
  const path = pathOfNotification(isWholeConversation ? { ...notice, messageId: null } : notice);
  const open = (event: MouseEvent) => {
    if (!isWholeConversation) void markRead();
    if (event.ctrlKey || event.metaKey || event.shiftKey) return; // the browser opens a new tab
    event.preventDefault();
    go(path);
  };
  return (
    <li class={notice.read ? css.notice : css.unread}>
      <span class={css.face}>
        <Avatar user={author} />
        <i>
          <Icon of={notice.isReply ? Reply : (icons[notice.type] ?? MessagesSquare)} />
        </i>
      </span>
      <a href={path} onClick={open}>
        <span class={css.what}>
          <span>
            {rich((slot) => notificationTitle(notice, slot(<b>{nameIn(notice.communityId, author)}</b>), group?.id))}
          </span>
          {threadId && all.length > 1 && <small>{text.chat.replyCount(all.length)}</small>}
          {isWholeConversation && unread > 1 && <small>{text.chat.newBelow(unread)}</small>}
        </span>
        {where && <small class={css.where}>{where}</small>}
        {notice.message && (
          <span class={css.quote}>
            <MessagePreview
              message={{ ...notice.message, authorId: notice.authorId }}
              communityId={notice.communityId}
            />
          </span>
        )}
      </a>
      <time dateTime={notice.createdAt} title={moment(notice.createdAt)}>
        {clock(notice.createdAt)}
      </time>
      {notice.read ? (
        <IconButton icon={X} label={text.notice.dismiss} onClick={() => dismissAll().catch(toastFailure)} />
      ) : (
        <IconButton icon={Check} label={text.notice.markRead} onClick={markRead} />
      )}
    </li>
  );
}
