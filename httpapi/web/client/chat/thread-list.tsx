import { useLayoutEffect } from "preact/hooks";
import { withDirection } from "../grammar/direction";
import { excerptWithEmoji } from "../markdown/excerpt";
import { Avatar } from "../parts/avatar";
import { MessageBoundary } from "../parts/boundary";
import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { StaffMark } from "../parts/staff-mark";
import { toastFailure } from "../parts/toast";
import type { Message } from "../sdk/types";
import { isBlocked } from "../state/block";
import { ownSpans, shownSpans } from "../state/extra";
import { nameHere } from "../state/nickname";
import { panel } from "../state/panel";
import { shownNameOf } from "../state/spoiler";
import { staffAuthorOf } from "../state/staff";
import { loadMoreThreads, threadsIn } from "../state/thread-list";
import { authorOf, deletedUser } from "../state/user";
import { text } from "../text";
import { ago } from "../text/format";
import { SidePanel } from "./side-panel";
import * as frame from "./side-panel.module.css";
import { UnseenReplies } from "./thread-link";
import * as css from "./thread-list.module.css";

/** The panel with the threads of a channel. */
export function ThreadList({ channelId }: { channelId: string }) {
  const list = threadsIn(channelId);
  useLayoutEffect(() => () => list.clear(), [list]);
  const threads = list.value?.threads.filter(({ authorId }) => !isBlocked(authorId ?? ""));
  return (
    <SidePanel title={text.chat.threads}>
      <LoadError of={list} />
      {threads?.length === 0 && <p class={frame.empty}>{text.forum.noThreads}</p>}
      <ul class={frame.list}>
        {threads?.map((message) => (
          <MessageBoundary key={message.id} resetOn={message}>
            <ThreadRow message={message} />
          </MessageBoundary>
        ))}
        {list.value?.continuationToken && (
          <li class={frame.more}>
            <Button size="small" onClick={() => loadMoreThreads(channelId).catch(toastFailure)}>
              {text.forum.olderThreads}
            </Button>
          </li>
        )}
      </ul>
    </SidePanel>
  );
}

function ThreadRow({ message }: { message: Message }) {
  const author = authorOf(message);
  const staff = staffAuthorOf(message);
  const open = () => {
    panel.value = { show: "thread", parentId: message.id };
  };
  return (
    <li>
      <button type="button" class={css.thread} aria-description={staff?.description} onClick={open}>
        {message.extra?.thread?.name && <b dir="auto">{withDirection(message.extra.thread.name)}</b>}
        <span class={css.line}>
          <Avatar user={author ?? deletedUser()} size="tiny" />
          <b dir="auto">{message.extra?.name || nameHere(author)}</b>
          <StaffMark of={staff} isInControl />
        </span>
        <span class={css.excerpt} dir="auto">
          {message.extra?.thread?.emptied && text.chat.firstMessageDeleted}
          {excerptWithEmoji(message.extra?.thread ? ownSpans(message) : shownSpans(message)) ||
            message.attachments.map(shownNameOf).join(" · ")}
        </span>
        <small class={css.line}>
          <b>{text.chat.replyCount(message.replyCount)}</b>
          <UnseenReplies parentId={message.id} />
          {message.lastReplyAt && <time dateTime={message.lastReplyAt}>{ago(message.lastReplyAt)}</time>}
        </small>
      </button>
    </li>
  );
}
