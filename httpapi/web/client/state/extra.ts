import type { Message, Span } from "../sdk/types";
import { text } from "../text";
import { list } from "../text/format";
import { isDeleted, nameOf, type User, userOf } from "./user";

// Messages of programs, announcements and imported messages have a field "extra" besides their text.

export type Written = Pick<Message, "spans" | "extra"> & Partial<Pick<Message, "editedAt">>;

/** Whether the server has written a message about its author. */
export const isFromServer = ({ extra }: Pick<Written, "extra">) => !!(extra?.announces || extra?.memberChange);

/** The users whom the author of a message has added to a group. */
export const addedMembers = ({ spans }: Written) => spans.filter(({ type }) => type === "USER_MENTION");

export const nameOfAdded = ({ userId, text: mention }: Span) =>
  !userId || isDeleted(userId) ? text.chat.deletedUser : nameOf(userOf(userId)) || (mention ?? "");

/** The sentence that the server has written, if any. Members could edit it in an earlier release. */
export function announcement({ spans, extra, editedAt }: Written) {
  if (!extra || !isFromServer({ extra }) || extra.endedPoll || editedAt) return undefined;
  if (extra.memberChange === "LEFT") return text.chat.leftGroup;
  if (extra.memberChange) return text.chat.addedMembers(list(addedMembers({ spans }).map(nameOfAdded)));
  if (extra.call) return text.call.started;
  if (extra.announces === "PIN") return text.chat.pinNotice;
  return extra.announces === "JOIN" ? text.chat.joined : text.chat.pollDeleted;
}

/** The text of a message, followed by a description of its other content in the user's language. */
export function shownSpans(message: Written): Span[] {
  const { spans, extra } = message;
  const [own, last] = [ownSpans(message), spans.at(-1)];
  if (!extra?.fallbackSpans || !last) return own;
  const description = descriptionOf(message).filter(Boolean).join("\n");
  return description
    ? [...own, { ...last, text: own.some((span) => span.text) ? `\n${description}` : description }]
    : own;
}

function descriptionOf(message: Written) {
  const { embeds = [], components = [], stickers = [], forwarded, thread, interaction } = message.extra ?? {};
  return [
    announcement(message) ?? pollText(message),
    ...embeds.flatMap(({ link, author, title, description, fields = [], footer }) =>
      link ? [] : [author, title, description, ...fields.flatMap(({ name, value }) => [name, value]), footer],
    ),
    ...components.flatMap((row) => row.components.map(({ label, placeholder }) => label ?? placeholder)),
    interaction?.thinking && "…",
    ...stickers.map(({ name }) => stickerLabel(name)),
    forwarded?.title,
    forwarded && (forwarded.deleted ? text.reply.originalDeleted : text.account.forwarded),
    thread?.emptied && text.chat.firstMessageDeleted,
    !thread?.automatic && thread?.name && `${text.chat.thread}: ${thread.name}`,
  ];
}

export const stickerLabel = (name?: string) => (name ? text.account.namedSticker(name) : text.account.sticker);

/** The poll of a message, or the one whose results it announces. */
export const pollIn = ({ extra }: Written) => extra?.poll ?? extra?.endedPoll?.poll;

function pollText(message: Written) {
  const poll = pollIn(message);
  const label = message.extra?.poll ? text.chat.poll : text.chat.pollEnded;
  return poll && [`${label}: ${poll.question}`, ...poll.answers.map((answer) => answer.text)].join(" • ");
}

/** The text of a message without its end, which describes in words what this client shows as cards and pictures. */
export function ownSpans(message: Written) {
  const { spans, extra } = message;
  if (extra?.fallbackSpans) return spans.slice(0, -extra.fallbackSpans);
  const translated = announcement(message) ?? pollText(message);
  return translated ? spans.slice(0, 1).map((span) => ({ ...span, text: translated })) : spans;
}

/** The attachments that embeds and stickers do not show. */
export function ownAttachments({ attachments = [], extra }: Partial<Pick<Message, "attachments" | "extra">>) {
  if (!extra) return attachments;
  const shown = new Set<string | null | undefined>(extra.stickers?.map(({ fileId }) => fileId));
  for (const { image, thumbnail, videoId } of extra.embeds ?? [])
    shown.add(image?.fileId).add(thumbnail?.fileId).add(videoId);
  return attachments.filter(({ id }) => !shown.has(id));
}

/** The picture above a message: that of the author, or the one that stands in its place. */
export const faceOf = ({ authorId, extra }: Message, author: User | undefined): Pick<User, "id" | "avatarUrl"> =>
  extra?.name || extra?.avatarId || !author
    ? { id: `${authorId}${extra?.name ?? ""}`, avatarUrl: extra?.avatarId ?? null } // another bird for each name
    : author;

/** What reports whether two messages appear to have the same author. */
export const authorKey = ({ authorId, extra }: Pick<Message, "authorId" | "extra">) =>
  [authorId, extra?.name, extra?.avatarId, extra?.announces, extra?.memberChange].join();

/** The rows of components above an embed, which is counted from 1. Without a number, those below the message. */
export const componentRows = ({ extra }: Message, embed = 0) =>
  extra?.components?.filter(({ beforeEmbed = 0 }) => embed === (extra.embeds?.[beforeEmbed - 1] ? beforeEmbed : 0)) ??
  [];
