import { Bell, BellOff, CircleCheck, Ellipsis, Lock, Pencil, X } from "lucide";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { withDirection } from "../grammar/direction";
import { MessageBoundary } from "../parts/boundary";
import { Button, IconButton } from "../parts/button";
import { channelIcon } from "../parts/channel-icon";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { openDialogOnDemand, openMenu } from "../parts/open";
import { toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import type { Message } from "../sdk/types";
import { channelOf } from "../state/channel";
import { draftOf, plainText } from "../state/draft";
import { onKeys } from "../state/key";
import { isChatCovered, panel } from "../state/panel";
import { isRefusal } from "../state/resource";
import { positionInHistory, route } from "../state/route";
import { closeThread, deletedThread, openThread, setSubscribed, subscribed, thread } from "../state/thread";
import { changeThread, mayChangeThread, moderatesThread } from "../state/thread-name";
import { text } from "../text";
import { Dock } from "./dock";
import { leaveEntry } from "./forum-history";
import { MessageRow } from "./message";
import { MessageList } from "./message-list";
import { PostAnswer } from "./post-answer";
import { PostLabels } from "./tags";
import * as css from "./thread.module.css";
import { ThreadMenu } from "./thread-menu";
import { useThreadStart } from "./thread-reading";
import { ConnectionBar } from "./trouble";
import { Typing } from "./typing";

const close = () => {
  panel.value = undefined;
  leaveEntry();
};

interface Props {
  parentId: string;
  /** The reply to scroll to. */
  replyId?: string;
  communityId?: string;
}

/** The panel with a thread: its first message and the replies. */
export function Thread({ parentId, replyId, communityId }: Props) {
  const opening = useLoad("thread", parentId, () => openThread(parentId));
  useLayoutEffect(() => () => closeThread(parentId), [parentId]);
  const panelElement = useRef<HTMLElement>(null);
  const isOpen = thread.value?.parent.id === parentId;
  useEffect(() => {
    // Not on touch screens, where the keyboard would cover the replies.
    if (isOpen && !matchMedia("(hover: none)").matches) panelElement.current?.querySelector("textarea")?.focus();
  }, [isOpen]);
  useEffect(() => {
    if (isOpen && replyId) thread.peek()?.replies.goTo(replyId, { highlight: true }).catch(toastFailure);
  }, [isOpen, replyId]);
  const earlier = replyId ? undefined : positionInHistory(parentId);
  useEffect(() => {
    if (isOpen && earlier) thread.peek()?.replies.goTo(earlier.messageId, earlier).catch(toastFailure);
  }, [isOpen, route.value]);
  const isGone = deletedThread.value === parentId || (opening.failure !== undefined && isRefusal(opening.failure));
  const open = thread.value?.parent.id === parentId ? thread.value : undefined;
  const channel = route.value.at === "community" ? channelOf(route.value.channelId ?? "") : undefined;
  const isPost = !!channel?.forum;
  const named = open?.parent.extra?.thread;
  const title = named?.name || (isPost ? (named ? text.forum.untitled : text.forum.post) : text.chat.thread);
  useThreadStart(open, isPost && !!named, !!(replyId || earlier));
  return (
    <aside
      ref={panelElement}
      class={`${css.thread} ${isPost ? css.post : ""}`}
      aria-label={text.chat.thread}
      onKeyDown={onKeys({ Escape: close })}
    >
      <header class={css.head}>
        <div class={css.title}>
          <h2 dir="auto" title={title}>
            {withDirection(title)}
          </h2>
          {channel && !isPost && (
            <small>
              <Icon of={channelIcon(channel)} />
              {channel.name}
            </small>
          )}
        </div>
        {open && (
          <IconButton
            icon={subscribed.value ? Bell : BellOff}
            label={subscribed.value ? text.chat.unsubscribe : text.chat.subscribe}
            pressed={subscribed.value}
            onClick={() => setSubscribed(!subscribed.peek()).catch(toastFailure)}
          />
        )}
        {open && <ThreadButton first={open.parent} isPost={isPost} />}
        <IconButton icon={X} label={text.common.close} onClick={close} />
      </header>
      {open && named && <ThreadState first={open.parent} isPost={isPost} />}
      {isChatCovered() && <ConnectionBar />}
      {isGone ? <Gone isPost={isPost} draft={plainText(draftOf(parentId))} /> : <LoadError of={opening} />}
      {open && (
        <>
          <MessageList
            key={parentId}
            messages={open.replies}
            communityId={communityId}
            head={
              <>
                <MessageBoundary id={parentId} resetOn={open.parent}>
                  <MessageRow message={open.parent} open />
                  {named?.answerId && <PostAnswer id={named.answerId} replies={open.replies} />}
                </MessageBoundary>
                <li class={css.count}>{text.chat.replyCount(open.parent.replyCount)}</li>
              </>
            }
          />
          <div class={css.dock}>
            {named?.locked && !moderatesThread(open.parent) ? (
              <p class={css.locked} role="status">
                <Icon of={Lock} />
                {text.forum.lockedNote}
              </p>
            ) : (
              <Dock messages={open.replies} communityId={communityId} />
            )}
            <Typing id={parentId} />
          </div>
        </>
      )}
    </aside>
  );
}

interface PartProps {
  first: Message;
  isPost: boolean;
}

/** The button that names a thread, or opens its menu if there is more to do. */
function ThreadButton({ first, isPost }: PartProps) {
  const hasMenu = isPost || !!first.extra?.thread?.name || (!!first.lastReplyAt && moderatesThread(first));
  if (!hasMenu && !mayChangeThread(first)) return null;
  return (
    <IconButton
      icon={hasMenu ? Ellipsis : Pencil}
      label={hasMenu ? (isPost ? text.forum.postOptions : text.forum.threadOptions) : text.forum.nameThread}
      aria-haspopup={hasMenu && "menu"}
      onClick={({ currentTarget }) =>
        hasMenu
          ? openMenu(ThreadMenu, currentTarget, { first })
          : openDialogOnDemand(async () => (await import("./thread-edit")).EditThread, { first })
      }
    />
  );
}

/** The row with the tags and the state of a thread. */
function ThreadState({ first, isPost }: PartProps) {
  const isSolved = first.extra?.thread?.solved;
  return (
    <div class={css.state}>
      <PostLabels message={first} />
      {isPost && mayChangeThread(first) && (
        <Button
          size="small"
          kind={isSolved ? "quiet" : "plain"}
          icon={isSolved ? undefined : CircleCheck}
          onClick={() => changeThread(first, { solved: !isSolved }).catch(toastFailure)}
        >
          {isSolved ? text.forum.markUnsolved : text.forum.markSolved}
        </Button>
      )}
    </div>
  );
}

const Gone = ({ isPost, draft }: { isPost: boolean; draft: string }) => (
  <div class={css.gone}>
    <p role="status">{isPost ? text.forum.postGone : text.forum.threadGone}</p>
    {draft && (
      <>
        <h3>{text.forum.unsentReply}</h3>
        <blockquote dir="auto">{draft}</blockquote>
      </>
    )}
  </div>
);
