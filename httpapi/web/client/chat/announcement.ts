import { isMemo } from "../attachment/file-type";
import { excerpt } from "../markdown/excerpt";
import type { Attachment, Message } from "../sdk/types";
import { ownAttachments, shownSpans } from "../state/extra";
import { isSpoiler } from "../state/spoiler";
import { text } from "../text";

function describeFile({ filename, fileType, memo, description }: Attachment): string {
  if (isSpoiler(filename)) return text.message.spoilerFile;
  if (isMemo({ name: filename, memo })) return text.message.memo;
  const kind = fileType === "IMAGE" ? text.chat.image : fileType === "VIDEO" ? text.chat.video : text.chat.attachment;
  return `${kind} ${description || filename}`;
}

/** A message's content in words. Its text already describes polls, calls, embeds and stickers. */
export function describeMessage(message: Message): string {
  const forwarded = message.extra?.forwarded && text.account.forwarded;
  const parts = [forwarded, excerpt(shownSpans(message)).trim(), ...ownAttachments(message).map(describeFile)];
  return parts.filter(Boolean).join(", ") || text.chat.newBelow(1);
}
