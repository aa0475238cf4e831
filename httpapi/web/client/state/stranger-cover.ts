import type { Attachment, Message } from "../sdk/types";
import { text } from "../text";
import { isAcquaintance } from "./acquaintance";
import { relationTo } from "./friend";
import { groupOf, othersIn } from "./group";
import { me } from "./me";
import { userOf } from "./user";

type Sent = Pick<Message, "directMessageGroupId" | "authorId" | "attachments" | "extra">;

export const isMedia = ({ fileType }: Attachment) => fileType === "IMAGE" || fileType === "VIDEO";

/**
 * Whether a message of a stranger has images or previews, in a DM without friends that the user hasn't answered in the messages that
 * are loaded. It doesn't ask `strangers`, because the images would show until that list has loaded.
 */
export function needsCover(message: Sent, loaded: () => readonly Message[]) {
  const { directMessageGroupId, authorId, attachments, extra } = message;
  if (!directMessageGroupId || (attachments.length === 0 && !extra?.embeds)) return false;
  const group = groupOf(directMessageGroupId);
  const hasAnswered = [message, group?.lastMessage, ...loaded()].some(
    (row) => row?.authorId === me.value?.id && !row?.extra?.memberChange,
  );
  if (hasAnswered || userOf(authorId ?? "")?.bot) return false;
  if (group && othersIn(group).some((id) => relationTo(id) === "friends")) return false;
  return !authorId || !isAcquaintance(authorId);
}

/** The message with its images and videos covered, and without link previews. */
export function withCover<T extends Sent>(message: T): T {
  const isUnknown = !!message.authorId && isAcquaintance(message.authorId) === undefined;
  const cover = isUnknown ? text.common.loading : text.firstContact.cover;
  return {
    ...message,
    attachments: message.attachments.map((file) => (isMedia(file) ? { ...file, cover } : file)),
    extra: message.extra && { ...message.extra, embeds: message.extra.embeds?.filter(({ link }) => !link) },
  };
}
