import type { Message } from "../sdk/types";
import { relationTo } from "../state/friend";
import { groupOf, othersIn } from "../state/group";
import { me } from "../state/me";
import { userOf } from "../state/user";
import type { MessageWindow } from "../state/window";
import { text } from "../text";

/**
 * Whether a message has images or previews, in a DM without friends that the user hasn't answered. It doesn't ask
 * `strangers`, because the images would show until that list has loaded.
 */
export function needsCover({ directMessageGroupId, authorId, attachments, extra }: Message, messages: MessageWindow) {
  if (!directMessageGroupId || (attachments.length === 0 && !extra?.embeds)) return false;
  if (messages.rows.value.some((row) => row.authorId === me.value?.id) || userOf(authorId ?? "")?.bot) return false;
  const group = groupOf(directMessageGroupId);
  return !group || !othersIn(group).some((id) => relationTo(id) === "friends");
}

/** The message with its images and videos covered, and without link previews. */
export const withCover = (message: Message): Message => ({
  ...message,
  attachments: message.attachments.map((file) =>
    file.fileType === "IMAGE" || file.fileType === "VIDEO" ? { ...file, cover: text.firstContact.cover } : file,
  ),
  extra: message.extra && { ...message.extra, embeds: message.extra.embeds?.filter(({ link }) => !link) },
});
