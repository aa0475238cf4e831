import { Bell, BellOff, Hash, X } from "lucide";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { Composer } from "../composer/composer";
import { TimeoutNotice } from "../manage/notice";
import { MessageBoundary } from "../parts/boundary";
import { IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { LoadError } from "../parts/load-error";
import { toastFailure } from "../parts/toast";
import { useLoad } from "../parts/use-load";
import { channelOf } from "../state/channel";
import { panel } from "../state/panel";
import { closeThread, openThread, setSubscribed, subscribed, thread } from "../state/thread";
import { timeoutIn } from "../state/timeout";
import { text } from "../text";
import { MessageRow } from "./message";
import { MessageList } from "./message-list";
import * as css from "./thread.module.css";

const close = () => {
  panel.value = undefined;
};

/** The panel with a thread: its first message and the replies. */
export function Thread({ parentId, communityId }: { parentId: string; communityId?: string }) {
  const opening = useLoad("thread", parentId, () => openThread(parentId));
  useLayoutEffect(() => () => closeThread(parentId), [parentId]);
  const panelElement = useRef<HTMLElement>(null);
  useEffect(() => {
    const previousFocus = document.activeElement as HTMLElement | null;
    return () => previousFocus?.isConnected && previousFocus.focus({ preventScroll: true });
  }, []);
  const isOpen = thread.value?.parent.id === parentId;
  useEffect(() => {
    // Not on touch screens, where the keyboard would cover the replies.
    if (isOpen && !matchMedia("(hover: none)").matches) panelElement.current?.querySelector("textarea")?.focus();
  }, [isOpen]);
  const open = thread.value?.parent.id === parentId ? thread.value : undefined;
  const channel = open && channelOf(open.replies.conversation.id);
  return (
    <aside
      ref={panelElement}
      class={css.thread}
      aria-label={text.chat.thread}
      onKeyDown={(event) => event.key === "Escape" && close()}
    >
      <header class={css.head}>
        <div class={css.title}>
          <h2>{text.chat.thread}</h2>
          {channel && (
            <small>
              <Icon of={Hash} />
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
        <IconButton icon={X} label={text.common.close} onClick={close} />
      </header>
      <LoadError of={opening} />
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
                </MessageBoundary>
                <li class={css.count}>{text.chat.replyCount(open.parent.replyCount)}</li>
              </>
            }
          />
          <div class={css.dock}>
            {communityId && timeoutIn(communityId) ? (
              <TimeoutNotice communityId={communityId} />
            ) : (
              <Composer
                key={parentId}
                where={open.replies.conversation}
                name={text.chat.inThread}
                parentId={parentId}
              />
            )}
          </div>
        </>
      )}
    </aside>
  );
}
