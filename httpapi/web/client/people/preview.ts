import { describeCall } from "../call/summary";
import { excerpt } from "../markdown/excerpt";
import { isBlocked } from "../state/block";
import { me } from "../state/me";
import { nameOf, userOf } from "../state/user";
import { contacts } from "../text/contacts";
import type { DirectGroup } from "../wire/types";

/** The last message of a direct message group, with its author if there are several people. */
export function Preview({ group: { lastMessage, isGroup } }: { group: DirectGroup }): string {
  if (!lastMessage) return contacts.noMessages;
  const { authorId, spans } = lastMessage;
  if (authorId && isBlocked(authorId)) return contacts.blocked;
  const message = lastMessage.call
    ? describeCall(lastMessage.call, lastMessage)
    : excerpt(spans, null) || contacts.file;
  if (authorId === me.value?.id) return contacts.you(message);
  return isGroup && authorId ? contacts.from(nameOf(userOf(authorId)), message) : message;
}
