import { ChevronRight } from "lucide";
import { Badge } from "../parts/badge";
import { Icon } from "../parts/icon";
import type { Message } from "../sdk/types";
import { unseenRepliesTo } from "../state/notification";
import { panel } from "../state/panel";
import { text } from "../text";
import { ago } from "../text/format";
import * as css from "./message.module.css";

export function UnseenReplies({ parentId }: { parentId: string }) {
  const count = unseenRepliesTo(parentId);
  return <Badge count={count} label={text.chat.unread(count)} />;
}

/** The name of a thread and the number of its replies. A click opens the thread. */
export const ThreadLink = ({ message }: { message: Message }) => (
  <button
    type="button"
    class={css.teaser}
    onClick={() => {
      panel.value = { show: "thread", parentId: message.id };
    }}
  >
    {message.extra?.thread?.name && <bdi>{message.extra.thread.name}</bdi>}
    <b>{text.chat.replyCount(message.replyCount)}</b>
    <UnseenReplies parentId={message.id} />
    {message.lastReplyAt && <time dateTime={message.lastReplyAt}>{ago(message.lastReplyAt)}</time>}
    <Icon of={ChevronRight} />
  </button>
);
