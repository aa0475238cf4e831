import { excerpt } from "../markdown/excerpt";
import type { Attachment } from "../sdk/types";
import { ownAttachments, shownSpans, type Written } from "../state/extra";
import { isSpoiler } from "../state/spoiler";
import { text } from "../text";
import { isMemo } from "./file-type";

function describeFile({ filename, fileType, memo, description }: Attachment): string {
  if (isSpoiler(filename)) return text.message.spoilerFile;
  if (isMemo({ name: filename, memo })) return text.message.memo;
  const kind = fileType === "IMAGE" ? text.chat.image : fileType === "VIDEO" ? text.chat.video : text.chat.attachment;
  return `${kind} ${description || filename}`;
}

/** A message's content in words, in one line. `communityId` says whose nicknames and roles its mentions have. */
export const describeMessage = (message: Written & { attachments?: Attachment[] }, communityId?: string | null) =>
  [excerpt(shownSpans(message), communityId).trim(), ...ownAttachments(message).map(describeFile)]
    .filter(Boolean)
    .join(", ");
