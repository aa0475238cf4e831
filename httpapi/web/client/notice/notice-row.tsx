import { AtSign, Check, type IconNode, MessageSquare, MessagesSquare, Reply, X } from "lucide";
import { lineOf } from "../grammar/line";
import { parse } from "../grammar/parse";
import { render } from "../markdown/render";
import { Avatar } from "../parts/avatar";
import { IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { toastFailure } from "../parts/toast";
import { distinctNameOf } from "../state/channel-name";
import { nameIn } from "../state/nickname";
import { go } from "../state/route";
import { userOf } from "../state/user";
import { text } from "../text";
import { clock, moment } from "../text/format";
import type { ShownNotification, Span } from "../wire/types";
import * as css from "./inbox.module.css";
import { dismiss, markNoticeRead } from "./list";
import { pathOfNotification } from "./place";

const icons: Record<ShownNotification["type"], IconNode> = {
  USER_MENTION: AtSign,
  SPECIAL_MENTION: AtSign,
  DIRECT_MESSAGE: MessageSquare,
  CHANNEL_MESSAGE: MessageSquare,
  THREAD_REPLY: Reply,
};

/** A notification in the inbox. A click opens its message. */
export function NoticeRow({ notice }: { notice: ShownNotification }) {
  const author = userOf(notice.authorId) ?? notice.author;
  const channelName = distinctNameOf(notice.channelId);
  const markRead = () => (notice.read ? undefined : markNoticeRead(notice.id).catch(toastFailure));
  const open = (event: MouseEvent) => {
    void markRead();
    if (event.ctrlKey || event.metaKey || event.shiftKey) return; // the browser opens a new tab
    event.preventDefault();
    go(pathOfNotification(notice));
  };
  return (
    <li class={notice.read ? css.notice : css.unread}>
      <span class={css.face}>
        <Avatar user={author} />
        <i>
          <Icon of={icons[notice.type] ?? MessagesSquare} />
        </i>
      </span>
      <a href={pathOfNotification(notice)} onClick={open}>
        <span class={css.what}>
          <span>
            <b>{nameIn(notice.communityId, author)}</b> {text.notice.did(notice.type)}
          </span>
          {channelName && <small>{channelName}</small>}
        </span>
        {notice.message && (
          <span class={css.quote}>
            <Excerpt spans={notice.message.spans} />
          </span>
        )}
      </a>
      <time dateTime={notice.createdAt} title={moment(notice.createdAt)}>
        {clock(notice.createdAt)}
      </time>
      {notice.read ? (
        <IconButton icon={X} label={text.notice.dismiss} onClick={() => dismiss(notice.id).catch(toastFailure)} />
      ) : (
        <IconButton icon={Check} label={text.notice.markRead} onClick={markRead} />
      )}
    </li>
  );
}

/** The message in one line, with its mentions but without Markdown and spoilers. */
const Excerpt = ({ spans }: { spans: Span[] }) => render(lineOf(parse(spans)), { spans });
