import { useComputed, useSignal } from "@preact/signals";
import { ArrowDown } from "lucide";
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { MessageBoundary } from "../parts/boundary";
import { Button } from "../parts/button";
import { LoadError } from "../parts/load-error";
import { BlockedMessages } from "../people/blocked";
import { isFolded } from "../state/block";
import { commandRuns, hasBots, newestAnswer, privateAnswersIn, withAnswers } from "../state/bot-answer";
import { prepareJumpToEnd } from "../state/jump";
import { me } from "../state/me";
import { outgoingIn } from "../state/outbox";
import { keepReadingPosition, shownLists } from "../state/reading-position";
import { selectingIn } from "../state/selection";
import { isAttentive, unreadOf } from "../state/unread";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { Announcer } from "./announcer";
import { RunRow } from "./bot-parts";
import { Empty, Skeleton } from "./empty-list";
import { DatedRow, followsOn } from "./message";
import { useListInput } from "./message-keys";
import * as css from "./message-list.module.css";
import { hideToolbar, showToolbar } from "./message-tools";
import { OutgoingRow } from "./outgoing";
import { ReplySwipe } from "./reply-swipe";
import { ScrollAnchor } from "./scroll-anchor";
import { SelectionBar } from "./selection";
import { useReading } from "./use-reading";

const hasTouchScreen = matchMedia("(any-pointer: coarse)").matches;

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
  const list = messages.parent ?? messages.conversation.id;
  const reading = useReading(messages);
  const isOpening = messages.isOpening.value;
  const loadedRows = messages.rows.value;
  const rows = rowsOf(messages);
  const target = messages.target.value; // must be read during rendering, so that a new target renders the list again
  anchor.current?.noteScroll();
  const keys = useListInput(messages, communityId, content);

  useLayoutEffect(() => {
    if (!scroller.current || !content.current) return;
    const scrollAnchor = new ScrollAnchor(scroller.current, content.current, reading);
    anchor.current = scrollAnchor;
    shownLists.set(list, () => scrollAnchor.position);
    return () => {
      shownLists.delete(list);
      scrollAnchor.stop();
      messages.firstInView = undefined;
    };
  }, []);

  const updatePosition = () => {
    const scrollAnchor = anchor.current;
    const view = scroller.current;
    if (!scrollAnchor?.hasPosition || !view || !messages.loaded.peek()) return;
    atBottom.value = scrollAnchor.atBottom && messages.atEnd.peek();
    if (!isOpening) reading.show(loadedRows, atBottom.peek());
    const position = atBottom.peek() ? undefined : scrollAnchor.position;
    messages.firstInView = position?.messageId;
    if (!messages.parent) keepReadingPosition(messages.conversation.id, position);
    if (view.scrollTop < loadDistance && !messages.atStart.peek()) void messages.older();
    if (view.scrollHeight - view.scrollTop - view.clientHeight < loadDistance && !messages.atEnd.peek())
      void messages.newer();
  };

  // Runs before the browser paints, so that the messages in view do not jump when others are added or removed above.
  useLayoutEffect(() => {
    const scrollAnchor = anchor.current;
    if (!scrollAnchor || !messages.loaded.value) return;
    scrollAnchor.rowsChanged(messages.atEnd.value);
    const row = target && scrollAnchor.scrollTo(target.messageId, target.offset);
    if (row) {
      messages.target.value = undefined;
      if (target.highlight) {
        reading.hasStopped.value = false;
        highlight(row);
      }
    }
    updatePosition();
  });

  const scrollToEnd = async () => {
    if (!(await prepareJumpToEnd(messages))) return;
    reading.skipToEnd();
    anchor.current?.scrollToBottom();
  };
  useScrollToOwn(
    useComputed(() =>
      outgoingIn(messages.conversation, messages.parent)
        .map(({ nonce }) => nonce)
        .join(),
    ).value,
    scrollToEnd,
  );
  useScrollToOwn(
    runsIn(messages)
      .map(({ id }) => id)
      .join(),
    scrollToEnd,
  );

  const isSelecting = selectingIn.value === list;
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
          onPointerMove={(event) =>
            event.pointerType === "mouse" && !isSelecting && showToolbar(event.target, messages, communityId)
          }
          onMouseLeave={hideToolbar}
        >
          {!messages.loaded.value && !messages.failure.value && <Skeleton />}
          {messages.loaded.value && rows.length === 0 && !messages.parent && <Empty isStored={messages.isStored} />}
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
          {messages.atEnd.value && runsIn(messages).map((run) => <RunRow key={run.id} run={run} />)}
        </ol>
      </div>
      <LoadError of={{ subject: "messages", failure: messages.failure.value, retry: () => messages.refresh() }} />
      {isSelecting && <SelectionBar list={list} channelId={messages.conversation.id} />}
      {!isSelecting && !atBottom.value && messages.loaded.value && (
        <ToEndButton messages={messages} onClick={scrollToEnd} />
      )}
      {hasTouchScreen && <ReplySwipe list={content} messages={messages} communityId={communityId} />}
      <Announcer messages={messages} />
    </div>
  );
}

function answersIn({ conversation, parent, loaded }: MessageWindow) {
  const answers = (loaded.value && hasBots(conversation) && privateAnswersIn(conversation).value) || [];
  return answers.filter(({ parentMessageId }) => parentMessageId === (parent ?? null));
}

/** The loaded messages, and the private answers of bots between them. */
const rowsOf = (messages: MessageWindow) =>
  withAnswers(messages.rows.value, answersIn(messages), messages.atStart.value, messages.atEnd.value);

const runsIn = ({ conversation, parent }: MessageWindow) =>
  commandRuns.value.filter(({ list }) => list === (parent ?? conversation.id));

/** Highlights a message for a moment. */
function highlight(row: HTMLElement) {
  const marked = { backgroundColor: "var(--accent-soft)", boxShadow: "inset 2px 0 0 var(--accent)" };
  row.animate([marked, { ...marked, offset: 0.7 }, {}], 3000);
  row.focus({ preventScroll: true });
}

/** The outgoing messages, below all others. */
function OutgoingRows({ messages }: { messages: MessageWindow }) {
  const waiting = useComputed(() => outgoingIn(messages.conversation, messages.parent)).value;
  let before: { authorId: string | null; sentAt: string } | undefined = messages.rows.value.at(-1);
  return waiting.map((message) => {
    const current = { authorId: me.value?.id ?? "", sentAt: message.at };
    const follows = !message.reply && followsOn(current, before);
    before = current;
    return (
      <MessageBoundary key={message.nonce} resetOn={message}>
        <OutgoingRow message={message} follows={follows} />
      </MessageBoundary>
    );
  });
}

/** Scrolls to the end when the user has sent a message or a command. `ids` lists the unfinished ones, with commas. */
function useScrollToOwn(ids: string, toEnd: () => void) {
  const before = useRef(ids);
  useEffect(() => {
    const hasNew = ids.split(",").some((id) => id && !before.current.split(",").includes(id));
    if (hasNew && isAttentive.peek()) toEnd(); // otherwise it was sent in another tab
    before.current = ids;
  }, [ids]);
}

/** The button that scrolls to the newest message. */
function ToEndButton({ messages, onClick }: { messages: MessageWindow; onClick: () => void }) {
  const unread = messages.parent ? 0 : unreadOf(messages.conversation.id).messages;
  const answer = newestAnswer.value;
  const seenAnswer = useRef(answer); // the button exists only while the end is out of view
  const hasAnswer = answer !== seenAnswer.current && answersIn(messages).some(({ id }) => id === answer?.id);
  return (
    <div class={css.toEnd}>
      <Button icon={ArrowDown} kind={hasAnswer ? "primary" : "plain"} onClick={onClick}>
        {hasAnswer ? text.chat.answerBelow : unread > 0 ? text.chat.newBelow(unread) : text.chat.toNewest}
      </Button>
    </div>
  );
}
