import { useComputed } from "@preact/signals";
import { CircleCheck, Info, Pin, UserMinus, UserPlus } from "lucide";
import { Attachments } from "../attachment/attachments";
import { CallIcon, CallLine } from "../call/message";
import { EventLinks } from "../event/links";
import { Markdown } from "../markdown/markdown";
import { Avatar } from "../parts/avatar";
import { hueOf } from "../parts/bird";
import { MessageBoundary } from "../parts/boundary";
import { Icon } from "../parts/icon";
import { memo } from "../parts/memo";
import { StaffMark } from "../parts/staff-mark";
import { TimeoutMark } from "../parts/timeout-mark";
import type { Message } from "../sdk/types";
import { isPrivate } from "../state/bot-answer";
import { channelOf } from "../state/channel";
import { editing, editsBesideThread } from "../state/editing";
import {
  addedMembers,
  announcement,
  authorKey,
  componentRows,
  faceOf,
  isFromServer,
  nameOfAdded,
  ownAttachments,
  ownSpans,
  pollIn,
} from "../state/extra";
import { me } from "../state/me";
import { hasRole, nameStyle } from "../state/member-role";
import { nameHere } from "../state/nickname";
import { isChatCovered } from "../state/panel";
import { showProfile } from "../state/profile";
import { isReply } from "../state/reply";
import { listOf, selectingIn } from "../state/selection";
import { staffAuthorOf } from "../state/staff";
import { needsCover, withCover } from "../state/stranger-cover";
import { answerId, thread } from "../state/thread";
import { authorOf, isDeleted } from "../state/user";
import type { MessageWindow } from "../state/window";
import { text } from "../text";
import { clock, list, moment } from "../text/format";
import { rich } from "../text/rich";
import { Controls, Thinking, UsedCommand } from "./bot-parts";
import { DayLine } from "./day-line";
import { EditMessage } from "./edit-message";
import { Extra } from "./extra";
import * as css from "./message.module.css";
import { PollCard } from "./poll";
import { Reactions } from "./reactions";
import { Quote } from "./reply";
import { SelectBox } from "./selection";
import { ThreadLink } from "./thread-link";

interface DatedProps {
  message: Message;
  /** The message above, if it is loaded. */
  before: Message | undefined;
  /** Whether it is the first message of the conversation. */
  isFirst: boolean;
  /** Whether the line "New" stands above it. */
  isNew: boolean;
  messages: MessageWindow;
}

/**
 * A message. Above it stand the date, if it is the first of a day, and the line "New", if it is the first unread one.
 */
export const DatedRow = memo((props: DatedProps) => (
  <MessageBoundary id={props.message.id} resetOn={props.message}>
    <Dated {...props} />
  </MessageBoundary>
));

function Dated({ message, before, isFirst, isNew, messages }: DatedProps) {
  const newDay = before ? dayOf(before) !== dayOf(message) : isFirst;
  return (
    <>
      {newDay && !messages.parent && <DayLine at={message.sentAt} messages={messages} />}
      {isNew && (
        <li class={css.new}>
          <span>{text.chat.new}</span>
        </li>
      )}
      <MessageRow
        message={needsCover(message, () => messages.rows.value) ? withCover(message) : message}
        follows={!newDay && !isNew && !hasTopLine(message) && followsOn(message, before)}
      />
    </>
  );
}

const answersCommand = ({ extra }: Message) => extra?.interaction?.command && !extra.interaction.followUp;
const hasTopLine = (message: Message) => isReply(message) || answersCommand(message);

const dayOf = (message: Said) => new Date(message.sentAt).toDateString();

/** Messages of one person within a few minutes stand below one name. */
const together = 5 * 60_000;

type Said = Pick<Message, "authorId" | "sentAt" | "extra">;

export const followsOn = (message: Said, before: Said | undefined) =>
  before !== undefined &&
  authorKey(message) === authorKey(before) &&
  isPrivate(message) === isPrivate(before) &&
  Math.abs(Date.parse(message.sentAt) - Date.parse(before.sentAt)) < together; // an import can append older messages

interface Props {
  message: Message;
  /** Whether it follows a message of the same author, so that the name is not repeated. */
  follows?: boolean;
  /** Whether it is the first message of an open thread, with its replies below it. */
  open?: boolean;
}

/** A message. It is rendered again only when the store replaces it by a changed one. */
export const MessageRow = memo(({ message, follows = false, open = false }: Props) => {
  const mentioned = message.spans.some(
    ({ type, userId, roleId }) =>
      type === "SPECIAL_MENTION" ||
      hasRole(communityIdOf(message), roleId) ||
      (type === "USER_MENTION" && userId === me.value?.id),
  );
  const isLine = !!announcement(message);
  const isForMe =
    (mentioned && !isLine && !message.extra?.forwarded) || (message.replyNotifies && repliesToMe(message));
  const rowsBelow = componentRows(message).length;
  const names = [css.message, follows && css.follows, isForMe && css.forMe].filter(Boolean).join(" ");
  return (
    <li data-message={message.id} data-private={isPrivate(message)} tabIndex={-1} class={names}>
      {hasTopLine(message) && (
        <div class={css.quoteLine}>
          {isReply(message) ? <Quote message={message} /> : <UsedCommand message={message} />}
        </div>
      )}
      {isLine ? (
        <LineIcon message={message} />
      ) : follows ? (
        <time class={css.side} dateTime={message.sentAt} title={moment(message.sentAt)}>
          {clock(message.sentAt)}
        </time>
      ) : (
        <Face message={message} />
      )}
      <div class={css.body}>
        {!follows && !isLine && <Head message={message} />}
        {message.extra?.forwarded && <Extra message={message} above />}
        <div class={css.content} data-anchor>
          <Text message={message} isFirstInThread={open} />
          {message.editedAt && (
            <small class={css.edited} title={moment(message.editedAt)}>
              {text.chat.edited}
            </small>
          )}
          {message.extra?.silent && !message.extra.bot && <small class={css.edited}>{text.message.silent}</small>}
          {(follows || isLine) && message.pinned && <Pinned />}
        </div>
        {message.extra && !isFromServer(message) && <Extra message={message} />}
        <EventLinks message={message} />
        <Attachments files={ownAttachments(message)} />
        {(rowsBelow > 0 || isPrivate(message)) && (
          <div class={css.components} style={{ "--rows": rowsBelow }}>
            <Controls message={message} />
          </div>
        )}
        {message.parentMessageId && answerId.value === message.id && (
          <p class={`${css.flag} ${css.accepted}`}>
            <Icon of={CircleCheck} />
            {text.forum.answer}
          </p>
        )}
        {message.reactions.length > 0 && <Reactions message={message} />}
        {(message.replyCount > 0 || message.extra?.thread) && !open && <ThreadLink message={message} />}
      </div>
      {!open && !isPrivate(message) && selectingIn.value === listOf(message) && <SelectBox message={message} />}
    </li>
  );
});

const repliesToMe = ({ authorId, replyTo }: Message) => replyTo?.authorId === me.value?.id && authorId !== me.value?.id;

function Text({ message, isFirstInThread }: { message: Message; isFirstInThread: boolean }) {
  const isEdited = useComputed(() => {
    if (editing.value !== message.id) return false;
    return thread.value?.parent.id !== message.id || isFirstInThread !== (editsBesideThread.value && !isChatCovered());
  }).value;
  if (announcement(message)) return <Line message={message} />;
  if (pollIn(message))
    return (
      <div class={css.poll}>
        <PollCard message={message} />
      </div>
    );
  if (message.extra?.interaction?.thinking)
    return (
      <div class={css.thinking}>
        <Thinking message={message} />
      </div>
    );
  if (message.extra?.thread?.emptied) return <p class={css.announcement}>{text.chat.firstMessageDeleted}</p>;
  return isEdited ? <EditMessage message={message} /> : <Markdown spans={ownSpans(message)} />;
}

// The author's picture and name open his profile card. The URL says in which community.
const openCard = (event: MouseEvent) => {
  const button = event.currentTarget as HTMLElement;
  showProfile(button.dataset.user ?? "", button, /^\/c\/([^/]+)/.exec(location.pathname)?.[1]);
};

const communityIdOf = ({ channelId }: Message) => channelOf(channelId ?? "")?.communityId;

function Face({ message }: { message: Message }) {
  const user = isDeleted(message.authorId) ? "" : message.authorId;
  return (
    <button type="button" class={css.face} data-user={user} tabIndex={-1} aria-hidden="true" onClick={openCard}>
      <Avatar user={faceOf(message, authorOf(message))} />
    </button>
  );
}

/** What the server announces takes one small line, with an icon in place of the avatar. */
function Line({ message }: { message: Message }) {
  const call = message.extra?.call;
  const name = <Name message={message} />;
  const sentence = sentenceAbout(message);
  return (
    <p class={css.line}>
      {call ? (
        <>
          {name} · <CallLine message={message} summary={call} />
        </>
      ) : sentence ? (
        rich((slot) => sentence(slot(name)))
      ) : (
        announcement(message)
      )}{" "}
      <Time message={message} />
    </p>
  );
}

/** The sentence of a line, with a place for the author's name. */
function sentenceAbout(message: Message) {
  const { announces, memberChange } = message.extra ?? {};
  if (memberChange === "LEFT") return text.chat.leftGroupLine;
  if (memberChange)
    return (name: string) => text.chat.addedMembersLine({ name, names: list(addedMembers(message).map(nameOfAdded)) });
  return announces === "JOIN" ? text.chat.joinedLine : announces === "PIN" && text.chat.pinnedLine;
}

const lineIcons = { JOIN: UserPlus, ADDED: UserPlus, LEFT: UserMinus, PIN: Pin, CALL: Info, POLL_RESULTS: Info };

function LineIcon({ message }: { message: Message }) {
  const { announces, memberChange, call } = message.extra ?? {};
  const kind = memberChange ?? announces;
  return (
    <span class={css.lineIcon}>
      {call ? <CallIcon message={message} summary={call} /> : <Icon of={(kind && lineIcons[kind]) ?? Info} />}
    </span>
  );
}

function Head({ message }: { message: Message }) {
  const { authorId, extra } = message;
  return (
    <header class={css.head}>
      <Name message={message} />
      <StaffMark of={staffAuthorOf(message)} />
      {authorId && <TimeoutMark communityId={communityIdOf(message)} userId={authorId} />}
      {extra?.bot && <span class={css.flag}>{text.message.bot}</span>}
      <Time message={message} />
      {message.pinned && <Pinned />}
    </header>
  );
}

function Name({ message }: { message: Message }) {
  const { authorId, extra } = message;
  const name = extra?.name || nameHere(authorOf(message)); // empty while the author loads
  if (!authorId || isDeleted(authorId)) return <span class={css.nobody}>{extra?.name || text.chat.deletedUser}</span>;
  return (
    <button
      type="button"
      class={css.name}
      dir="auto"
      data-hue={hueOf(authorId)}
      style={nameStyle(communityIdOf(message), authorId)}
      data-user={authorId}
      aria-label={name ? undefined : text.common.somebody}
      onClick={openCard}
    >
      {name || "\u00a0"}
    </button>
  );
}

const Time = ({ message: { sentAt } }: { message: Message }) => (
  <time dateTime={sentAt} title={moment(sentAt)}>
    {clock(sentAt)}
  </time>
);

const Pinned = () => (
  <span class={css.flag}>
    <Icon of={Pin} />
    {text.chat.pinned}
  </span>
);
