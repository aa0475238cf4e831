import { useComputed, useSignal } from "@preact/signals";
import { ArrowDown } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { MessageBoundary } from "../parts/boundary";
import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { BlockedMessages } from "../people/blocked";
import { isFolded } from "../state/block";
import { me } from "../state/me";
import { outbox } from "../state/outbox";
import { endInView, isWatched, markRead, unreadOf } from "../state/unread";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { Announcer } from "./announcer";
import { Empty, Skeleton } from "./empty-list";
import { DatedRow, followsOn } from "./message";
import { useListInput } from "./message-keys";
import * as css from "./message-list.module.css";
import { hideToolbar, showToolbar } from "./message-tools";
import { OutgoingRow } from "./outgoing";
import { ScrollAnchor } from "./scroll-anchor";

/** When the user scrolls this close to the first or last loaded message, in pixels, the next page is loaded. */
const loadDistance = 1500;

interface Props {
  messages: MessageWindow;
  communityId?: string;
  /** Shown above the first message. */
  head?: ComponentChildren;
}

/** The messages of a conversation or thread. When messages load or arrive, those in view do not move. */
export function MessageList({ messages, communityId, head }: Props) {
  const scroller = useRef<HTMLDivElement>(null);
  const content = useRef<HTMLOListElement>(null);
  const anchor = useRef<ScrollAnchor>(null);
  const atBottom = useSignal(false);
  const rows = messages.rows.value;
  const target = messages.target.value; // must be read during rendering, so that a new target renders the list again
  anchor.current?.noteScroll();
  const keys = useListInput(messages, communityId, content);

  useLayoutEffect(() => {
    if (!scroller.current || !content.current) return;
    const scrollAnchor = new ScrollAnchor(scroller.current, content.current);
    anchor.current = scrollAnchor;
    return () => {
      scrollAnchor.stop();
      messages.firstInView = undefined;
    };
  }, []);

  const updatePosition = () => {
    const scrollAnchor = anchor.current;
    const view = scroller.current;
    if (!scrollAnchor?.hasPosition || !view || !messages.loaded.peek()) return;
    atBottom.value = scrollAnchor.atBottom && messages.atEnd.peek();
    messages.firstInView = atBottom.peek() ? undefined : scrollAnchor.firstInView;
    if (view.scrollTop < loadDistance && !messages.atStart.peek()) void messages.older();
    if (view.scrollHeight - view.scrollTop - view.clientHeight < loadDistance && !messages.atEnd.peek())
      void messages.newer();
  };

  // Runs before the browser paints, so that the messages in view do not jump when others are added or removed above.
  useLayoutEffect(() => {
    const scrollAnchor = anchor.current;
    if (!scrollAnchor || !messages.loaded.value) return;
    scrollAnchor.rowsChanged(messages.atEnd.value);
    const row = target && scrollAnchor.scrollTo(target.messageId);
    if (row) {
      messages.target.value = undefined;
      if (target.highlight) highlight(row);
    }
    updatePosition();
  });

  const scrollToEnd = () => messages.toEnd().then(() => anchor.current?.scrollToBottom());
  useScrollToOwn(messages, scrollToEnd);
  useMarkRead(messages, atBottom.value);

  return (
    <div class={css.frame}>
      <div
        ref={scroller}
        class={css.scroller}
        onScroll={() => {
          anchor.current?.noteScroll();
          updatePosition();
        }}
        role="region"
        aria-label={messages.parent ? text.chat.replies : text.chat.messages}
        tabIndex={0}
        {...keys}
      >
        <ol
          ref={content}
          class={messages.parent ? css.replies : css.content}
          onPointerMove={(event) => event.pointerType === "mouse" && showToolbar(event.target, messages, communityId)}
          onMouseLeave={hideToolbar}
        >
          {!messages.loaded.value && !messages.failure.value && <Skeleton />}
          {messages.loaded.value && rows.length === 0 && !messages.parent && <Empty />}
          {head}
          {rows.map((message, i) =>
            isFolded(message) ? (
              <BlockedMessages key={message.id} rows={rows} index={i} />
            ) : (
              <DatedRow
                key={message.id}
                message={message}
                before={rows[i - 1]}
                isFirst={i === 0 && messages.atStart.value}
                isNew={messages.firstUnread.value === message.id}
                messages={messages}
              />
            ),
          )}
          {messages.atEnd.value && <OutgoingRows messages={messages} />}
        </ol>
      </div>
      <LoadError of={{ subject: "messages", failure: messages.failure.value, retry: () => messages.refresh() }} />
      {!atBottom.value && messages.loaded.value && <ToEndButton messages={messages} onClick={scrollToEnd} />}
      <Announcer messages={messages} />
    </div>
  );
}

/** Highlights a message for a moment. */
function highlight(row: HTMLElement) {
  const marked = { backgroundColor: "var(--accent-soft)", boxShadow: "inset 2px 0 0 var(--accent)" };
  row.animate([marked, { ...marked, offset: 0.7 }, {}], 3000);
  row.focus({ preventScroll: true });
}

/** The outgoing messages of a conversation or thread. */
const outgoingIn = (messages: MessageWindow) =>
  outbox.value.filter((m) => m.where.id === messages.conversation.id && m.parent === messages.parent && !m.arrived);

/** The outgoing messages, below all others. */
function OutgoingRows({ messages }: { messages: MessageWindow }) {
  const waiting = useComputed(() => outgoingIn(messages)).value;
  let before: { authorId: string | null; sentAt: string } | undefined = messages.rows.value.at(-1);
  return waiting.map((message) => {
    const current = { authorId: me.value?.id ?? "", sentAt: message.at };
    const follows = followsOn(current, before);
    before = current;
    return (
      <MessageBoundary key={message.nonce} resetOn={message}>
        <OutgoingRow message={message} follows={follows} />
      </MessageBoundary>
    );
  });
}

/** Scrolls to the end when the user has sent a message. */
function useScrollToOwn(messages: MessageWindow, toEnd: () => void) {
  const last = useComputed(() => outgoingIn(messages).at(-1)?.nonce).value;
  const seen = useRef(last);
  useEffect(() => {
    if (last && last !== seen.current) toEnd();
    seen.current = last;
  }, [last]);
}

/** The button that scrolls to the newest message. */
function ToEndButton({ messages, onClick }: { messages: MessageWindow; onClick: () => void }) {
  const unread = messages.parent ? 0 : unreadOf(messages.conversation.id).messages;
  return (
    <div class={css.toEnd}>
      <Button icon={ArrowDown} onClick={onClick}>
        {unread > 0 ? text.chat.newBelow(unread) : text.chat.toNewest}
      </Button>
    </div>
  );
}

/** Marks the conversation as read while its newest message is in view and the user is looking. */
function useMarkRead(messages: MessageWindow, atBottom: boolean) {
  const { id } = messages.conversation;
  const isEndInView = atBottom && messages.loaded.value && !messages.parent;
  useEffect(() => {
    if (!isEndInView) return;
    endInView.value = id;
    return () => {
      if (endInView.peek() === id) endInView.value = undefined;
    };
  }, [id, isEndInView]);
  const last = isEndInView && isWatched(id) ? messages.rows.value.at(-1)?.id : undefined;
  useEffect(() => {
    if (last) markRead(messages.conversation, last);
  }, [last]);
}
