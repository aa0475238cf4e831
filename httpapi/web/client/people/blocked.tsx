import type { Message } from "../sdk/types";
import { foldedGroupAt, unfold } from "../state/block";
import { text } from "../text";
import * as css from "./blocked.module.css";

/** One line in the place of several messages of blocked people, with a button that shows them. */
export function BlockedMessages({ rows, index }: { rows: readonly Message[]; index: number }) {
  const messages = foldedGroupAt(rows, index);
  if (messages.length === 0) return null;
  return (
    <li class={css.line}>
      <span>{text.people.blockedMessages(messages.length)}</span>
      <button type="button" onClick={() => unfold(messages)}>
        {text.people.show}
      </button>
    </li>
  );
}
