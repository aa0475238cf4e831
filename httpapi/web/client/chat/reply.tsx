import { Bell, BellOff, Reply, X } from "lucide";
import { useLayoutEffect, useRef } from "preact/hooks";
import { excerptWithEmoji } from "../markdown/excerpt";
import { Avatar } from "../parts/avatar";
import { hueOf } from "../parts/bird";
import { Button, IconButton } from "../parts/button";
import { Icon } from "../parts/icon";
import { StaffMark } from "../parts/staff-mark";
import { toastFailure } from "../parts/toast";
import type { Message, Span } from "../sdk/types";
import { isBlocked } from "../state/block";
import { channelOf } from "../state/channel";
import { type Conversation, conversationOf } from "../state/conversation";
import { shownSpans } from "../state/extra";
import { onKeys } from "../state/key";
import { me } from "../state/me";
import { nameStyle } from "../state/member-role";
import { nameHere } from "../state/nickname";
import type { Outgoing } from "../state/outbox";
import { type ReplyTarget, replyTargetOf, setReplyTarget } from "../state/reply";
import { pathOf, recordJump } from "../state/route";
import { staffAt } from "../state/staff";
import { thread } from "../state/thread";
import { loadedRows } from "../state/timeline";
import { authorOf, isDeleted } from "../state/user";
import { text } from "../text";
import { on } from "../wire/connection";
import * as css from "./reply.module.css";

const nameOfAuthor = (original: ReplyTarget) => original.name || nameHere(authorOf(original));

/** The line above an inline reply that shows its original. */
export function Quote({ message }: { message: Message }) {
  const { replyTo, replyNotifies } = message;
  if (!replyTo || replyTo.deletedAt)
    return <i class={css.quote}>{replyTo ? text.reply.originalRemoved : text.reply.originalDeleted}</i>;
  return (
    <QuoteLink
      where={conversationOf(message)}
      original={{ ...replyTo, silent: !replyNotifies }}
      spans={(replyTo.spans.at(-1)?.fallback && loadedSpans(conversationOf(message), replyTo.id)) || replyTo.spans}
      isInThread={
        message.parentMessageId !== null && (replyTo.parentMessageId ?? replyTo.id) === message.parentMessageId
      }
    />
  );
}

/** A quote describes polls and stickers in English. The original has what it takes to do that in the user's language. */
function loadedSpans(where: Conversation, id: string | undefined) {
  const open = thread.peek();
  const original = [...loadedRows(where), ...(open ? [open.parent, ...open.replies.rows.peek()] : [])].find(
    (row) => row.id === id,
  );
  return original && shownSpans(original);
}

/** The quote of a reply that is not sent yet. It has the original's text only if that message is loaded. */
export function OutgoingQuote({ message: { where, parent, reply } }: { message: Outgoing }) {
  const spans = loadedSpans(where, reply?.id);
  return reply ? <QuoteLink where={where} original={reply} spans={spans} isInThread={parent !== undefined} /> : null;
}

interface QuoteLinkProps {
  where: Conversation;
  original: ReplyTarget;
  spans: Span[] | undefined;
  /** Whether the open thread shows both the reply and its original. */
  isInThread: boolean;
}

function QuoteLink({ where, original, spans, isInThread }: QuoteLinkProps) {
  const { id, authorId, name, silent } = original;
  const communityId = channelOf(where.id)?.communityId;
  const author = authorOf(original);
  const userId = (!isDeleted(authorId) && authorId) || "";
  const staff = name || isBlocked(userId) ? undefined : staffAt(author, where);
  const scrollInThread = (event: MouseEvent) => {
    event.preventDefault();
    recordJump();
    thread.peek()?.replies.goTo(id, { highlight: true }).catch(toastFailure);
  };
  return (
    <a
      class={css.quote}
      href={communityId ? pathOf.channel(communityId, where.id, id) : pathOf.group(where.id, id)}
      onClick={isInThread ? scrollInThread : undefined}
      aria-description={staff?.description}
    >
      {isBlocked(userId) ? (
        <i>{text.reply.originalBlocked}</i>
      ) : (
        <>
          {/* After the name, custom emoji in the text could imitate it. */}
          <StaffMark of={staff} isInControl />
          {author && !name && <Avatar user={author} size="tiny" />}
          <b
            data-hue={hueOf(userId)}
            dir="auto"
            style={nameStyle(communityId, userId)}
            title={text.reply.replyingTo(nameOfAuthor(original))}
          >
            {!silent && userId && "@"}
            {nameOfAuthor(original)}
          </b>
          <span dir="auto">{spans && (excerptWithEmoji(spans, communityId) || <i>{text.reply.attachment}</i>)}</span>
        </>
      )}
    </a>
  );
}

/** The bar above the text box while its draft is an inline reply. */
export function ReplyBar({ draftId, target }: { draftId: string; target: ReplyTarget }) {
  const bar = useRef<HTMLDivElement>(null);
  const dock = () => bar.current?.parentElement;
  const cancel = () => {
    if (bar.current?.contains(document.activeElement)) dock()?.querySelector("textarea")?.focus();
    setReplyTarget(draftId, undefined);
  };
  useLayoutEffect(() => {
    const element = dock();
    const handleKey = onKeys({ Escape: cancel });
    element?.addEventListener("keydown", handleKey);
    return () => element?.removeEventListener("keydown", handleKey);
  }, [draftId]);
  const name = nameOfAuthor(target);
  const canNotify = !isDeleted(target.authorId) && target.authorId !== me.value?.id;
  return (
    <div ref={bar} class={css.bar}>
      <Icon of={Reply} />
      <p role="status">{text.reply.replyingTo(name)}</p>
      {canNotify && (
        <Button
          kind="quiet"
          size="small"
          icon={target.silent ? BellOff : Bell}
          role="switch"
          aria-checked={!target.silent}
          aria-label={text.reply.notify(name)}
          onMouseDown={(event) => event.preventDefault()} // the text box keeps the focus, and a phone its keyboard
          onClick={() => setReplyTarget(draftId, { ...target, silent: !target.silent })}
        >
          {target.silent ? text.reply.silent : text.reply.notifying}
        </Button>
      )}
      <IconButton icon={X} label={text.reply.cancel} shortcut="Escape" onClick={cancel} />
    </div>
  );
}

// A draft stops being a reply when its original is deleted, because the server would refuse it.
on("deleteMessage", (event) => {
  for (const draftId of [conversationOf(event).id, thread.peek()?.parent.id ?? ""])
    if (replyTargetOf(draftId)?.id === event.messageId) setReplyTarget(draftId, undefined);
});
