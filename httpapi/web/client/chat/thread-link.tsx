import { ChevronRight } from "lucide";
import { Icon } from "../parts/icon";
import { panel } from "../state/panel";
import { text } from "../text";
import { ago } from "../text/format";
import type { Message } from "../wire/types";
import * as css from "./message.module.css";

/** The number of replies to a message. A click opens the thread. */
export const ThreadLink = ({ message }: { message: Message }) => (
  <button
    type="button"
    class={css.teaser}
    onClick={() => {
      panel.value = { show: "thread", parentId: message.id };
    }}
  >
    <b>{text.chat.replyCount(message.replyCount)}</b>
    {message.lastReplyAt && <time dateTime={message.lastReplyAt}>{ago(message.lastReplyAt)}</time>}
    <Icon of={ChevronRight} />
  </button>
);
