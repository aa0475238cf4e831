import { maxMessageText, maxSpans } from "../sdk/limits";
import type { SpanInput } from "../sdk/types";
import { plainText } from "../state/draft";
import { text } from "../text";

/** Says why the server would refuse a message for its size; undefined if the message fits. */
export function explainOversize(spans: SpanInput[]): string | undefined {
  // Like the server, this counts code points, but no variation selectors.
  const characters = [...plainText(spans).replace(/\uFE0E|\uFE0F/g, "")].length;
  if (characters > maxMessageText) return text.message.tooLong({ count: characters, max: maxMessageText });
  return spans.length > maxSpans ? text.message.tooManyMentions : undefined;
}
