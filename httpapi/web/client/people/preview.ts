import { describeCall } from "../call/summary";
import { excerpt } from "../markdown/excerpt";
import type { DirectGroup } from "../sdk/types";
import { isBlocked } from "../state/block";
import { shownSpans } from "../state/extra";
import { me } from "../state/me";
import { nameOf, userOf } from "../state/user";
import { text } from "../text";

/** The last message of a direct message group, with its author if there are several people. */
export function Preview({ group: { lastMessage, isGroup } }: { group: DirectGroup }): string {
  if (!lastMessage) return text.people.noMessages;
  const { authorId } = lastMessage;
  if (authorId && isBlocked(authorId)) return text.reply.originalBlocked;
  const message = lastMessage.call
    ? describeCall(lastMessage.call, lastMessage)
    : excerpt(shownSpans(lastMessage), null) || text.people.file;
  if (authorId === me.value?.id) return text.people.you(message);
  const name = isGroup && authorId && nameOf(userOf(authorId));
  return name ? text.people.from({ name, message }) : message;
}
