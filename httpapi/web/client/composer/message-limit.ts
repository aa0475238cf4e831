import { plainText } from "../state/draft";
import { maxSpans } from "../state/typed-emoji";
import { text } from "../text";
import { number } from "../text/format";
import type { SpanInput } from "../wire/types";

/** MaxMessageText in package protocol. */
const maxCharacters = 20_000;

/** Says why the server would refuse a message for its size; undefined if the message fits. */
export function explainOversize(spans: SpanInput[]): string | undefined {
  // Like the server, this counts code points, but no variation selectors.
  const characters = [...plainText(spans).replace(/\uFE0E|\uFE0F/g, "")].length;
  if (characters > maxCharacters) return text.message.tooLong(number(characters), number(maxCharacters));
  return spans.length > maxSpans ? text.message.tooManyMentions : undefined;
}
