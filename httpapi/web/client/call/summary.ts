import type { CallSummary, Message } from "../sdk/types";
import { me } from "../state/me";
import { text } from "../text";
import { formatDuration } from "./duration";

/** The sentence about the call that a message announces. */
export function describeCall({ answered, endedAt }: CallSummary, message: Pick<Message, "authorId" | "sentAt">) {
  if (!endedAt) return text.call.started;
  if (answered) return text.call.lasted(formatDuration((Date.parse(endedAt) - Date.parse(message.sentAt)) / 1000));
  return message.authorId === me.value?.id ? text.call.unanswered : text.call.missedCall;
}
