import { Ellipsis, MessageSquare } from "lucide";
import { withDirection } from "../grammar/direction";
import { excerptWithEmoji } from "../markdown/excerpt";
import { Avatar, fileUrl } from "../parts/avatar";
import { IconButton } from "../parts/button";
import { contextMenu } from "../parts/context-menu";
import { freezeForLessMotion } from "../parts/freeze";
import { Icon } from "../parts/icon";
import { memo } from "../parts/memo";
import { openMenu } from "../parts/open";
import { useBrokenImages } from "../parts/retry-image";
import { maxPostUnread } from "../sdk/limits";
import type { Message, Post } from "../sdk/types";
import { isBlocked } from "../state/block";
import { faceOf, ownSpans } from "../state/extra";
import { nameHere } from "../state/nickname";
import { activeAt } from "../state/post-list";
import { pathOf } from "../state/route";
import { isSpoiler, shownNameOf } from "../state/spoiler";
import { channelAround } from "../state/thread-name";
import { authorOf, userOf } from "../state/user";
import { text } from "../text";
import { ago, moment } from "../text/format";
import { openPost } from "./forum-history";
import * as css from "./post-row.module.css";
import { PostLabels } from "./tags";
import { ThreadMenu } from "./thread-menu";

/** The side of a post's picture, in CSS pixels. */
const pictureSize = 72;

/** A post in the list of a forum. */
export const PostRow = memo(({ post, isOpen }: { post: Post; isOpen: boolean }) => {
  const { message, isNew, unread, lastAuthorId } = post;
  const match = post.match && !isBlocked(post.match.authorId ?? "") ? post.match : undefined;
  const quoted = match ?? message;
  const channel = channelAround(message);
  const picture = message.attachments.find((file) => file.fileType === "IMAGE" && !isSpoiler(file.filename));
  const [broken, onBroken] = useBrokenImages();
  const lastName = lastAuthorId && !isBlocked(lastAuthorId) && nameHere(userOf(lastAuthorId));
  const open = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    if (channel) openPost(channel, message.id, match?.id);
  };
  const showMenu = (anchor: Element) => openMenu(ThreadMenu, anchor, { first: message });
  const classes = [css.post, (isNew || unread > 0) && css.unread, isOpen && css.open].filter(Boolean).join(" ");
  return (
    <li class={classes} {...contextMenu(showMenu)}>
      <Avatar user={faceOf(message, authorOf(message))} />
      <div class={css.body}>
        <h2 class={css.title}>
          <a
            href={channel && pathOf.channel(channel.communityId, channel.id, message.id)}
            data-post={message.id}
            aria-current={isOpen || undefined}
            dir="auto"
            onClick={open}
          >
            {withDirection(message.extra?.thread?.name || text.forum.untitled)}
          </a>
          {isNew && <span class={css.new}>{text.chat.new}</span>}
        </h2>
        <p class={css.excerpt}>
          <bdi>{quoted.extra?.name || nameHere(authorOf(quoted))}</bdi> <span dir="auto">{summaryOf(quoted)}</span>
        </p>
        <div class={css.facts}>
          <PostLabels message={message} />
          <span class={css.count}>
            <Icon of={MessageSquare} />
            {text.chat.replyCount(message.replyCount)}
          </span>
          {unread > 0 && !isNew && (
            <b class={css.newReplies}>
              {unread < maxPostUnread ? text.forum.newReplies(unread) : text.forum.newRepliesAtLeast(unread)}
            </b>
          )}
          <time dateTime={activeAt(message)} title={moment(activeAt(message))}>
            {lastName
              ? text.forum.repliedBy({ name: lastName, timeAgo: ago(activeAt(message)) })
              : ago(activeAt(message))}
          </time>
        </div>
      </div>
      {picture && broken.length === 0 && (
        <img
          class={css.picture}
          src={fileUrl(picture.id, pictureSize)}
          alt=""
          loading="lazy"
          onLoad={({ currentTarget }) => picture.mimeType === "image/gif" && freezeForLessMotion(currentTarget)}
          onError={onBroken}
        />
      )}
      <IconButton
        class={css.menu}
        icon={Ellipsis}
        label={text.forum.postOptions}
        aria-haspopup="menu"
        onClick={(event) => showMenu(event.currentTarget)}
      />
    </li>
  );
});

const summaryOf = (message: Message) =>
  message.extra?.thread?.emptied
    ? text.chat.firstMessageDeleted
    : excerptWithEmoji(ownSpans(message)) || message.attachments.map(shownNameOf).join(" · ");
