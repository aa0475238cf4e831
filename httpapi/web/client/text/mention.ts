import type { Span, SpanInput } from "../sdk/types";
import { text } from ".";

/** What the server writes into the mentions of a user who was deleted. */
const deletedUserMention = "@Deleted user";

/** The text of a span, with the mention of a deleted user in the user's language. */
export const textOfSpan = (span: Span | SpanInput): string =>
  span.type === "USER_MENTION" && !span.userId && span.text === deletedUserMention
    ? `@${text.chat.deletedUser}`
    : (span.text ?? "");
