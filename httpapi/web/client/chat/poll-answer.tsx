import { AnyEmoji } from "../emoji/image";
import type { PollAnswer } from "../sdk/types";

/** An answer of a poll with its emoji. */
export const AnswerText = ({ answer: { emoji, text } }: { answer: PollAnswer }) => (
  <span dir="auto">
    {emoji && <AnyEmoji emoji={emoji} />} {text}
  </span>
);
