import { maxMessageText, maxSpans } from "../sdk/limits";
import type { SpanInput } from "../sdk/types";
import { plainText } from "../state/draft";
import { text } from "../text";

/** Like the server, this counts the variation selectors or the other code points, whichever are more. */
function countCharacters(value: string) {
  const others = value.replace(/\uFE0E|\uFE0F/g, "");
  return Math.max([...others].length, value.length - others.length);
}

/** Says why the server would refuse a message for its size; undefined if the message fits. */
export function explainOversize(spans: SpanInput[]): string | undefined {
  const characters = spans.reduce((sum, span) => sum + countCharacters(plainText([span])), 0);
  if (characters > maxMessageText) return text.message.tooLong({ count: characters, max: maxMessageText });
  return spans.length > maxSpans ? text.message.tooManyMentions : undefined;
}
